package dev.hookline.tables.derived;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.QueryWords;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.TableSync;
import dev.hookline.config.Durations;
import dev.hookline.contract.ContentHash;
import dev.hookline.schema.Schema;
import dev.hookline.schema.View;
import dev.hookline.tables.TableFolder;
import dev.hookline.tables.TableMigration;
import dev.hookline.tables.aggregate.Aggregate;
import dev.hookline.tables.aggregate.AggregateCatalog;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the derived tables match their files. A new definition gets the prefix {@code _new_}, and
 * replaces the old table after its first refresh. So a bad file keeps its old table, and a run that
 * was killed can be repeated.
 */
final class DerivedTableMigrator {

  private static final int MAX_FILE_BYTES = 32 * 1024;
  private static final Pattern EVERY =
      Pattern.compile("(?m)^\\s*--\\s*every:\\s*([1-9]\\d{0,2} ?(?:s|min|h|d))\\s*$");

  private final ClickHouseClient client;
  private final String database;
  private final TableMigration migration;

  DerivedTableMigrator(TableMigration migration) {
    // Any number that is computed from a column such as org has the type LowCardinality.
    this.client = migration.client().plusSetting("allow_suspicious_low_cardinality_types", "1");
    this.database = client.database() + "_own";
    this.migration = migration;
  }

  /** Drops the tables whose file was deleted, and what a killed run has left. */
  void dropDeleted(TableFolder folder) {
    for (DerivedTable table : DerivedTable.listWithStaging(client)) {
      if (folder.hasQuery(table.name())) {
        continue;
      }
      Optional<String> reason = folder.reasonToKeep(table.name(), table.file());
      if (reason.isPresent() && !table.isStaging()) {
        migration.report("kept " + table.view() + reason.get());
      } else {
        execute("DROP TABLE IF EXISTS " + table.view() + " SYNC");
        migration.report("dropped " + table.view() + ", which has no file");
      }
    }
  }

  /**
   * Applies the files. Then it empties each table that reads a column or a typed table that no
   * longer exists, because it may have copied values that the files no longer show.
   */
  void migrate(TableFolder folder) {
    for (Path file : folder.listing().files("sql")) {
      migration.attempt(file, () -> apply(folder.tableName(file, "sql"), file));
    }
    for (DerivedTable table : DerivedTable.list(client)) {
      if (hasLostInput(table)) {
        empty(table);
        migration.reportError(
            "%s reads a column or a table that no longer exists, so it stays empty until you correct or delete %s"
                .formatted(table.view(), table.file()));
      }
    }
  }

  /**
   * Creates a table. It replaces the table if it does not refresh, or if its file or a typed table
   * that it reads has changed.
   *
   * @throws HooklineException if the file is invalid, or the first refresh fails. The old table is
   *     then emptied if it has read an earlier definition of a typed table
   */
  private void apply(String name, Path file) throws IOException {
    String definition = definition(file);
    String inputs =
        inputVersions(definition).map(version -> " " + version).collect(Collectors.joining());
    String checksum = ContentHash.of(definition.getBytes(UTF_8)) + inputs;
    String comment = "Managed by hookline migrate: " + file + ", checksum " + checksum;
    Optional<DerivedTable> old =
        DerivedTable.list(client).stream().filter(table -> table.name().equals(name)).findAny();
    if (old.filter(
            table ->
                table.comment().equals(comment) && table.failure().isEmpty() && table.rows() >= 0)
        .isEmpty()) {
      try {
        install(name, definition + " COMMENT " + Literals.of(comment), old.isPresent());
      } catch (HooklineException e) {
        old.filter(this::hasChangedInput).ifPresent(this::empty);
        throw e;
      }
    }
  }

  private void empty(DerivedTable table) {
    // The status reports a stopped table at once, and not only after its next refresh.
    execute("SYSTEM STOP VIEW " + table.view());
    execute("TRUNCATE TABLE " + table.view());
  }

  private boolean hasChangedInput(DerivedTable table) {
    return inputVersions(table.query()).anyMatch(version -> !table.comment().contains(version));
  }

  private Stream<String> inputVersions(String query) {
    return DerivedTable.inputsOf(query, client).values().stream();
  }

  private boolean hasLostInput(DerivedTable table) {
    try {
      return table.query().contains(database)
          && !columnsOf("(" + table.query() + ")").containsAll(columnsOf(table.view()));
    } catch (ClickHouseException e) {
      return e.code() == ClickHouseException.UNKNOWN_IDENTIFIER
          || e.code() == ClickHouseException.UNKNOWN_TABLE;
    }
  }

  private List<String> columnsOf(String relation) {
    List<String> names = new ArrayList<>();
    client.forEachRow(Sql.of("DESCRIBE " + relation), row -> names.add(row.path("name").asText()));
    return names;
  }

  /** Returns the part of CREATE MATERIALIZED VIEW between the name and the comment. */
  private String definition(Path file) throws IOException {
    require(Files.size(file) <= MAX_FILE_BYTES, "it is over 32 KiB; shorten it");
    String text = Files.readString(file).replace("\uFEFF", "");
    require(!text.isBlank(), "it is empty; write a SELECT into it, or delete it");
    Matcher every = EVERY.matcher(text);
    require(every.find(), "'every' must be 1 to 999 s, min, h or d; write '-- every: 5min'");
    // ClickHouse prints one statement with balanced brackets, which cannot end the view's query.
    Sql format = Sql.of("SELECT formatQuery({text:String})").bind("text", text);
    String select = client.one(format, String.class);
    require(select.matches("(?s)[(\\s]*(SELECT|WITH)\\b.*"), "the statement must be a SELECT");
    String readable =
        Stream.concat(
                TypedTables.list(client).stream().map(TypedTable::name),
                AggregateCatalog.list(client).stream().map(Aggregate::name))
            .collect(Collectors.joining("|"));
    String withoutTypedTables = select.replaceAll(database + "\\.(" + readable + ")(?!\\w|`)", "");
    // After an erasure, the other table could be refreshed later than this table.
    require(
        !withoutTypedTables.contains(database) && !select.matches("(?s).*\\bmerge\\(.*"),
        "it must not read a derived table, or use merge(); read the views, a typed table or a rollup");
    return """
        REFRESH EVERY %d SECOND ENGINE = MergeTree ORDER BY tuple()%s
        DEFINER = hookline_tables SQL SECURITY DEFINER AS (%s)"""
        .formatted(
            Durations.parse(every.group(1)).toSeconds(), TableSync.settingsClause(client), select);
  }

  private void install(String name, String definition, boolean replace) {
    String table = database + "." + name;
    String staging = database + "._new_" + name;
    if (migration.isDryRun()) {
      plan(table, definition, replace);
      return;
    }
    execute("CREATE DATABASE IF NOT EXISTS " + database);
    execute("CREATE MATERIALIZED VIEW " + staging + " " + definition);
    try {
      String note = awaitRefresh(staging) ? "" : "; its first refresh is still running";
      // RENAME fails if a table that Hookline did not make has the name.
      String swap = replace ? "EXCHANGE TABLES %s AND %s" : "RENAME TABLE %s TO %s";
      execute(swap.formatted(staging, table));
      migration.report((replace ? "replaced " : "created ") + table + note);
    } finally {
      execute("DROP TABLE IF EXISTS " + staging + " SYNC");
    }
  }

  /** Has ClickHouse resolve the query, as creating the table would, but does not run it. */
  private void plan(String table, String definition, boolean replace) {
    String query =
        definition.substring(
            definition.indexOf(" AS (") + 4, definition.lastIndexOf(") COMMENT '") + 1);
    Set<String> words = QueryWords.of(query, client);
    if (Schema.all().stream()
        .anyMatch(
            schema ->
                schema.tables().stream().anyMatch(words::contains)
                    || schema.views().stream().map(View::name).anyMatch(words::contains))) {
      migration.checkAgainstSchema(table, () -> columnsOf(query));
    } else {
      columnsOf(query);
    }
    require(
        replace || !migration.exists(table),
        table + " exists, and is another table; rename the file");
    migration.execute("ALTER TABLE " + table + " MODIFY COMMENT ''"); // no longer the old table
    migration.report((replace ? "replaced " : "created ") + table);
  }

  private boolean awaitRefresh(String view) {
    try {
      execute("SYSTEM WAIT VIEW " + view);
      return true;
    } catch (ClickHouseException e) {
      if (e.isRejected()) {
        throw e;
      }
      return false;
    }
  }

  private void execute(String statement) {
    if (migration.isDryRun()) {
      migration.execute(statement);
    } else {
      migration.forgetCatalog();
      client.execute(Sql.of(statement)); // never on the cluster
    }
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw HooklineException.error(problem);
    }
  }
}
