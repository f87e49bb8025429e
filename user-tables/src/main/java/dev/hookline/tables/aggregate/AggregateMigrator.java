package dev.hookline.tables.aggregate;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.TableSync;
import dev.hookline.config.Settings;
import dev.hookline.tables.TableFolder;
import dev.hookline.tables.TableMigration;
import dev.hookline.tables.TableNote;
import dev.hookline.tables.TableNote.Kind;
import dev.hookline.tables.aggregate.AggregateCatalog.AggregateView;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.tables.typed.TypedViewInstaller;
import dev.hookline.tables.typed.TypedViews;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Creates and drops aggregates. A new definition gets a new table, and the view switches to it once
 * it is built. So a bad file keeps its old table, and a run that was killed can be repeated.
 */
final class AggregateMigrator {
  /**
   * Eager merges leave FINAL fewer rows to read. A swap syncs no file, and the parts that a power
   * cut then breaks must not keep ClickHouse from starting.
   */
  private static final String SETTINGS =
      """
      merge_selector_base = 3, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0,
      min_bytes_for_wide_part = 67108864, min_free_disk_bytes_to_perform_insert = 268435456,
      max_suspicious_broken_parts = 1000000, max_suspicious_broken_parts_bytes = 1000000000000000""";

  private static final String CREATE_TABLE = "CREATE TABLE IF NOT EXISTS %s (%s) %s%s COMMENT %s";

  /** Other kinds, and the positions, have tables with the same prefix but without a hash. */
  private static final String OWN_TABLE = ".*_[0-9a-f]{12}(_.*)?";

  private static final String VIEW_COMMENTS =
      "SELECT name, comment AS text FROM system.tables WHERE database = currentDatabase() || '_own'";
  private static final String STORED_TABLES =
      "SELECT name, '' AS text FROM system.tables WHERE database = currentDatabase()";

  private final ClickHouseClient client;
  private final TableMigration migration;

  AggregateMigrator(TableMigration migration) {
    this.client = migration.client();
    this.migration = migration;
  }

  /** Stores the current state of each table with a key, and the rollup of each file. */
  void migrate(TableFolder folder) {
    List<String> shown = TypedViewInstaller.shown(client);
    List<TypedTable> tables =
        TypedTables.list(client).stream().filter(table -> shown.contains(table.name())).toList();
    Path directory = folder.paths().getLast();
    List<String> states = new ArrayList<>();
    for (TypedTable table : tables) {
      if (table.hasKey()) {
        Aggregate state =
            new Aggregate(table.name() + TypedTable.CURRENT, table, null, Aggregate.FORMAT);
        states.add(state.name());
        migration.attempt(
            folder.yamlFiles().getOrDefault(table.name(), directory),
            state.name(),
            () -> install(state, ""));
      }
    }
    migration.forEachFile(
        folder,
        RollupFile.class,
        (name, file) ->
            applyRollup(
                name, Settings.load(file, RollupFile.class, Map.of()), file, tables, states));
    migration.attempt(directory, "a rollup of an earlier release", () -> upgradeRollups(tables));
    dropObsolete(tables, states);
  }

  /** Creates a rollup, or replaces it if its file or its typed table has changed. */
  private void applyRollup(
      String name, RollupFile file, Path path, List<TypedTable> tables, List<String> states) {
    if (states.contains(file.from())) {
      throw HooklineException.error(
          "from: %s is a current state, but a rollup counts the events of a typed table; to count objects, write a derived table (docs/read/derived-tables.md)"
              .formatted(file.from()));
    }
    TypedTable input =
        tables.stream()
            .filter(table -> table.name().equals(file.from()))
            .findAny()
            .orElseThrow(
                () ->
                    HooklineException.error(
                        "from: must be one of the typed tables %s; got %s"
                            .formatted(
                                tables.stream().map(TypedTable::name).toList(), file.from())));
    install(
        new Aggregate(
            name, input, new RollupValidator(client, input).validate(file), Aggregate.FORMAT),
        path.toString());
  }

  /**
   * Rebuilds the rollups that still have an earlier format, because their file is invalid or
   * elsewhere.
   */
  private void upgradeRollups(List<TypedTable> tables) {
    List<AggregateView> views = AggregateCatalog.views(client);
    for (Aggregate old : AggregateCatalog.list(client)) {
      if (old.format() < Aggregate.FORMAT && tables.contains(old.input())) {
        Aggregate upgraded = new Aggregate(old.name(), old.input(), old.rollup(), Aggregate.FORMAT);
        views.stream()
            .filter(view -> view.isRollup() && view.storedName().equals(old.storedName()))
            .forEach(view -> install(upgraded, view.file()));
      }
    }
  }

  /** Drops the views of the rollups without a file, unless they have one elsewhere. */
  void dropDeleted(TableFolder folder) {
    for (AggregateView view : AggregateCatalog.views(client)) {
      // The demo creates its rollup from a folder of its own.
      boolean isOfDemo = TableFolder.isOfDemo(view.file());
      if (view.isRollup() && !folder.yamlFiles().containsKey(view.name()) && !isOfDemo) {
        Optional<String> reason = folder.reasonToKeep(view.name(), view.file());
        if (reason.isEmpty()) {
          migration.execute("DROP VIEW IF EXISTS " + qualified(view));
        }
        migration.report(
            reason
                .map(text -> "kept " + qualified(view) + text)
                .orElse("dropped " + qualified(view) + ", which has no file"));
      }
    }
  }

  /**
   * Drops the tables that no view reads, and those of an earlier definition of their typed table,
   * because they may have values that the file no longer shows.
   */
  private void dropObsolete(List<TypedTable> tables, List<String> states) {
    List<String> valid =
        AggregateCatalog.list(client).stream()
            .filter(aggregate -> tables.contains(aggregate.input()))
            .map(Aggregate::storedName)
            .toList();
    List<String> kept = new ArrayList<>();

    for (AggregateView view : AggregateCatalog.views(client)) {
      if (valid.contains(view.storedName())) {
        kept.add(view.storedName());
      } else if (view.isRollup() || states.contains(view.name())) {
        migration.reportError(
            qualified(view)
                + " does not match its typed table, so it cannot be read until you correct or delete its file");
      } else {
        migration.execute("DROP VIEW IF EXISTS " + qualified(view));
      }
    }
    for (String table : AggregateCatalog.tablesStartingWith(client, Aggregate.PREFIX)) {
      if (table.matches(OWN_TABLE) && kept.stream().noneMatch(table::startsWith)) {
        migration.execute(
            "DROP TABLE IF EXISTS %s.%s SYNC SETTINGS max_table_size_to_drop = 0"
                .formatted(client.database(), table));
      }
    }
  }

  private void install(Aggregate aggregate, String file) {
    AggregateView view =
        new AggregateView(
            aggregate.name(), aggregate.rollup() != null, aggregate.storedName(), file);
    Optional<String> old =
        Optional.ofNullable(migration.readCatalog(VIEW_COMMENTS).get(view.name()))
            .filter(
                comment ->
                    comment.startsWith(
                        view.isRollup()
                            ? AggregateCatalog.ROLLUP_COMMENT
                            : TypedViewInstaller.CURRENT_COMMENT));
    if (old.isEmpty() && migration.exists(qualified(view))) {
      throw HooklineException.error(
          qualified(view) + " exists, and is another table; rename the file");
    }
    AggregateSql sql = aggregate.sql(client.database());
    AggregateStore store = new AggregateStore(client, aggregate);
    boolean isNew = createTables(aggregate, sql);
    if (!isNew && old.equals(Optional.of(view.comment())) && store.marker().isPresent()) {
      return;
    }
    if (!migration.isDryRun()) {
      store.rebuild();
      Optional<String> overflow = store.overflow();
      if (overflow.isPresent()) {
        throw HooklineException.error(overflow.get());
      }
    }
    migration.execute(
        TypedViewInstaller.CREATE_VIEW.formatted(
            qualified(view), TypedViews.GUARD + sql.view(), Literals.of(view.comment())));
    migration.report(
        new TableNote(
            old.isEmpty() ? Kind.CREATED : Kind.INFO,
            view.name(),
            (old.isEmpty() ? "created " : "rebuilt ") + qualified(view)));
    if (view.isRollup()
        && !migration.isDryRun()
        && client.strings(Sql.of("SELECT org FROM " + qualified(view) + " LIMIT 1")).isEmpty()) {
      migration.report(
          "  %s: it has no row yet, because %s has none, or none that meets 'where'"
              .formatted(view.name(), aggregate.input().name()));
    }
  }

  /** Returns whether the stored table was missing. */
  private boolean createTables(Aggregate aggregate, AggregateSql sql) {
    String name = aggregate.storedName();
    Set<String> existing = migration.readCatalog(STORED_TABLES).keySet();
    if (sql instanceof RollupSql rollup
        && !existing.contains(name + AggregateCatalog.QUERY_SUFFIX)) {
      migration.execute(rollup.createQuery());
    }
    if (!existing.contains(name)) {
      StringJoiner columns = new StringJoiner(", ");
      AggregateCatalog.describe(client, sql.rows(Chunk.NONE, AggregateSql.ALL_ROWS, query -> false))
          .forEach((column, type) -> columns.add(column + " " + sql.storedType(column, type)));
      migration.execute(
          CREATE_TABLE.formatted(
              client.database() + "." + name,
              columns,
              sql.engine(),
              TableSync.settingsClause(client, SETTINGS),
              Literals.of(aggregate.toJson())));
      migration.planColumns(client.database() + "." + name, columns.toString());
    }
    return !existing.contains(name);
  }

  private String qualified(AggregateView view) {
    return client.database() + "_own." + view.name();
  }
}
