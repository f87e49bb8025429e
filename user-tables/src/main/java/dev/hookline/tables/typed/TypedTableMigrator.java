package dev.hookline.tables.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.TableSync;
import dev.hookline.tables.TableFolder;
import dev.hookline.tables.TableMigration;
import dev.hookline.tables.TableNote;
import dev.hookline.tables.TableNote.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiConsumer;

/**
 * Makes a typed table and its view match their file. A typed table can be the only copy of its
 * values, so no stored column or row is ever dropped. A run that was killed can be repeated.
 */
public final class TypedTableMigrator {
  private static final Duration FILL_TIME = Duration.ofSeconds(30);
  private static final Duration PAGE_TIMEOUT = Duration.ofMinutes(5);

  private static final String EVENT_COLUMNS =
      """
      org LowCardinality(String), event_type LowCardinality(String), payload_time DateTime64(3, 'UTC'), event_id String,
      other_source LowCardinality(String),
      event_time DateTime64(3, 'UTC'), received_at DateTime64(3, 'UTC'), batch_position UInt16, action LowCardinality(String),
      event_time_source LowCardinality(String), version UInt128, readable Bool, unfit Nullable(String),
      erased_hashes Map(String, Array(Nullable(String)))""";

  /** The partitions are those of normalized_events, and the key has the same columns. */
  private static final String CREATE_TABLE =
      """
      CREATE TABLE IF NOT EXISTS %s (
          %s,
          INDEX %s, INDEX %s)
      ENGINE = ReplacingMergeTree(version) PARTITION BY toYYYYMM(payload_time)
      PRIMARY KEY (org, event_type, payload_time, event_id) ORDER BY (org, event_type, payload_time, event_id, other_source)
      %s COMMENT %s""";

  private static final String SETTINGS =
      """
      enable_block_number_column = 1, min_free_disk_bytes_to_perform_insert = 268435456,
      merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0""";

  /** The indexes on times are those of normalized_events, whose migrations explain them. */
  private static final String BY_RECEIPT =
      "by_receipt (toUnixTimestamp64Milli(received_at), toDate(received_at)) TYPE minmax GRANULARITY 1";

  private static final String BY_PERIOD =
      """
      by_period (
          toUnixTimestamp64Milli(event_time), toDate(event_time), toYYYYMM(event_time), toYYYYMMDD(event_time),
          toStartOfHour(event_time), toStartOfDay(event_time), toStartOfWeek(event_time), toMonday(event_time),
          toStartOfMonth(event_time), toStartOfQuarter(event_time), toStartOfYear(event_time),
          dateTrunc('day', event_time), dateTrunc('week', event_time), dateTrunc('month', event_time)
      ) TYPE minmax GRANULARITY 1""";

  private static final String REPLACE_TIME_INDEXES =
      """
      ALTER TABLE %s DROP INDEX IF EXISTS by_received_at, DROP INDEX IF EXISTS by_event_time, DROP INDEX IF EXISTS by_time,
          ADD INDEX IF NOT EXISTS %s, ADD INDEX IF NOT EXISTS %s, MATERIALIZE INDEX by_receipt, MATERIALIZE INDEX by_period""";

  /** ClickHouse can extend a sorting key only by a column that the same statement adds. */
  private static final String ADD_OTHER_SOURCE =
      """
      ALTER TABLE %s ADD COLUMN IF NOT EXISTS other_source LowCardinality(String),
          MODIFY ORDER BY (org, event_type, payload_time, event_id, other_source)""";

  private static final String ADD_LATER_COLUMNS =
      """
      ALTER TABLE %s ADD COLUMN IF NOT EXISTS batch_position UInt16, ADD COLUMN IF NOT EXISTS action LowCardinality(String),
          ADD COLUMN IF NOT EXISTS event_time_source LowCardinality(String), ADD COLUMN IF NOT EXISTS unfit Nullable(String),
          ADD COLUMN IF NOT EXISTS erased_hashes Map(String, Array(Nullable(String)))""";

  private static final String INDEX_KEY =
      "ALTER TABLE %s ADD INDEX IF NOT EXISTS %s %s TYPE bloom_filter(0.001) GRANULARITY 1, MATERIALIZE INDEX %2$s";

  private static final String OF_TYPED_TABLES =
      "database = currentDatabase() AND match(%s, '^typed_[a-z]')";
  private static final String STORED_COLUMNS =
      "SELECT table AS name, arrayStringConcat(groupArray(c.name), ' ') AS text FROM system.columns AS c WHERE %s GROUP BY table"
          .formatted(OF_TYPED_TABLES.formatted("table"));
  private static final String CREATE_STATEMENTS =
      "SELECT name, create_table_query AS text FROM system.tables WHERE "
          + OF_TYPED_TABLES.formatted("name");
  private static final String COMMENTS =
      "SELECT name, comment AS text FROM system.tables WHERE " + OF_TYPED_TABLES.formatted("name");

  /** A definition without {@code rules} has them in a column's comment. 0.6.0 wrote none. */
  private static final List<String> RULES_BY_COMMENT =
      List.of("", "null parents clear values", "null parents clear values; times may be compact");

  private final ClickHouseClient client;
  private final TableMigration migration;
  private final TypedViewInstaller views;

  public TypedTableMigrator(TableMigration migration) {
    this.client = migration.client();
    this.migration = migration;
    this.views = new TypedViewInstaller(migration);
  }

  /** Upgrades the tables of earlier releases, with or without a file. */
  public void upgrade() {
    for (TypedTable old : TypedTables.list(client)) {
      List<String> columns =
          List.of(
              migration
                  .readCatalog(STORED_COLUMNS)
                  .getOrDefault(old.storedName(), "")
                  .split(" ", -1));
      if (!columns.containsAll(TypedRowWriter.LATER_COLUMNS)
          || !columns.containsAll(List.of("unfit", ErasedHashes.COLUMN))) {
        migration.execute(ADD_LATER_COLUMNS.formatted(stored(old)));
      }
      if (!definition(old).contains("INDEX by_period ")) {
        migration.execute(REPLACE_TIME_INDEXES.formatted(stored(old), BY_RECEIPT, BY_PERIOD));
      }
      migration.planColumns(stored(old), allColumns(old));
      views.upgrade(old);
    }
  }

  /**
   * Creates or changes a table, and fills it for up to 30 s. The worker does the rest.
   *
   * @param path where the file is, so that only a migration of that folder hides the table
   * @throws HooklineException if the change would lose values, or if ClickHouse fails
   */
  public void apply(String name, TypedTableFile file, Path path) {
    TypedTable wanted = file.toTable(name, System.currentTimeMillis());
    views.requireFreeNames(wanted);
    requireKnownTimeZones(wanted);
    Optional<TypedTable> old = find(name);
    old.ifPresentOrElse(table -> change(table, wanted), () -> create(wanted));
    TypedTable table =
        find(name)
            .orElseThrow(
                () ->
                    HooklineException.error(
                        stored(wanted) + " exists, and is no typed table; rename the file"));
    migration.planColumns(stored(table), allColumns(table));
    if (!views.isInstalled(table, path.toString())) {
      indexKey(table);
      views.install(table, path.toString());
      migration.report(
          new TableNote(
              old.isEmpty() ? Kind.CREATED : Kind.INFO,
              name,
              (old.isEmpty() ? "created " : "changed ") + views.qualified(name)));
      if (!migration.isDryRun()) {
        fill(
            table,
            (kind, gap) -> migration.report(new TableNote(kind, name, "  " + name + ": " + gap)));
      } else if (old.isEmpty() || old.get().revision() != table.revision()) {
        migration.report("  " + name + ": backfilled from the stored payloads");
      }
      if (lacksPayloads(table)) {
        migration.report(
            "  %s: where the payload is gone, a row keeps its values, and new columns are NULL or empty"
                .formatted(name));
      }
    }
  }

  /** Drops the view of a table that has no file in the folder, unless it may have one elsewhere. */
  public void hide(TypedTable table, TableFolder folder) {
    Optional<String> file = views.file(table);
    // A view from before 0.6.0 names no file, so only its name shows that the demo has created it.
    if (TableFolder.isOfDemo(file.orElse(""))
        || (table.name().equals("demo_orders") && table.source().equals("custom-demo-shop"))) {
      return;
    }
    String view = views.qualified(table.name());
    Optional<String> reason = file.flatMap(path -> folder.reasonToKeep(table.name(), path));
    if (reason.isPresent()) {
      migration.report("kept " + view + reason.get());
      return;
    }
    views.drop(table);
    if (hasStaleRows(table)) {
      // The audit compares a hidden table too.
      writeDefinition(new TypedTableChange(client, table, table).result(/* hasStaleRows= */ true));
    }
    migration.report(
        "%s has no file, so it is hidden, but still filled; put %s.yaml back to show it, or delete its rows with: %s"
            .formatted(
                view, table.name(), migration.onCluster("DROP TABLE IF EXISTS " + stored(table))));
  }

  /** ClickHouse has a tz database of its own. With an unknown zone, each insert would fail. */
  private void requireKnownTimeZones(TypedTable table) {
    for (TypedColumn column : table.columns()) {
      try {
        if (!column.timeZone().equals(TypedColumn.UTC)) {
          client.strings(
              Sql.of("SELECT toString(now(), {zone:String})").bind("zone", column.timeZone()));
        }
      } catch (ClickHouseException e) {
        throw HooklineException.error(
            "columns.%s.timeZone: %s".formatted(column.name(), e.getMessage()), e);
      }
    }
  }

  /** Returns whether the rows were made by earlier rules, which read some payloads differently. */
  private boolean hasStaleRows(TypedTable table) {
    String comment =
        "SELECT comment FROM system.columns WHERE database = currentDatabase() AND table = {name:String} AND name = 'readable'";
    int rules =
        table.rules() > 0
            ? table.rules()
            : RULES_BY_COMMENT.indexOf(
                client.one(Sql.of(comment).bind("name", table.storedName()), String.class));
    boolean hasTimes =
        table.columns().stream().anyMatch(column -> column.type().startsWith("Date"));
    boolean needsActions =
        table.hasKey()
            && table.sources().stream().anyMatch(TypedTableFile.SOURCES_WITH_ACTIONS::contains);
    boolean hasIssueTexts =
        table.columns().stream()
            .anyMatch(column -> ConfidentialFields.condition(table, column).isPresent());
    return (table.shownColumns().stream().anyMatch(TypedColumn::isRoundingDecimal) && rules < 4)
        || (hasIssueTexts && rules < 5)
        || ((hasTimes || needsActions) && rules < 2)
        || (table.state().partial() && rules < 1);
  }

  private void create(TypedTable table) {
    migration.execute(
        CREATE_TABLE.formatted(
            stored(table),
            allColumns(table),
            BY_RECEIPT,
            BY_PERIOD,
            TableSync.settingsClause(client, SETTINGS),
            Literals.of(TypedTables.comment(table))));
  }

  private void change(TypedTable old, TypedTable wanted) {
    TypedTableChange change = new TypedTableChange(client.withTimeout(PAGE_TIMEOUT), old, wanted);
    migration.checkAgainstSchema(old.name(), change::requireNoLoss);
    TypedTable table = change.result(hasStaleRows(old));
    for (TypedColumn column : change.removedColumns()) {
      migration.report(
          "hid the column %s %s, which %s.yaml no longer has with this type; to delete it: %s"
              .formatted(
                  column.name(),
                  column.displayType(),
                  table.name(),
                  migration.onCluster(
                      "ALTER TABLE %s DROP COLUMN %s"
                          .formatted(stored(table), column.storedName()))));
    }
    if (table.equals(old)) {
      return;
    }
    // The columns come first, because the worker follows the comment.
    if (table.hasOtherSources()
        && !TypedTables.storedColumns(client, old).contains("other_source")) {
      migration.execute(ADD_OTHER_SOURCE.formatted(stored(table)));
    }
    migration.execute(
        "ALTER TABLE %s %s"
            .formatted(stored(table), declarations("ADD COLUMN IF NOT EXISTS ", table)));
    writeDefinition(table);
  }

  private void writeDefinition(TypedTable table) {
    migration.execute(
        "ALTER TABLE %s MODIFY COMMENT %s"
            .formatted(stored(table), Literals.of(TypedTables.comment(table))));
  }

  /**
   * Gives each column of the key a skip index, so that a query for one object reads few rows. An
   * index that is no longer needed would keep the user from dropping its column.
   */
  private void indexKey(TypedTable table) {
    String definition = definition(table);
    for (TypedColumn column : table.columns()) {
      String index = "by_" + column.storedName();
      boolean isNeeded =
          !column.removed()
              && table.state().key().contains(column.name())
              && column.type().matches("String|U?Int\\d+");
      boolean exists = definition.contains("INDEX " + index + " ");
      if (isNeeded && !exists) {
        migration.execute(INDEX_KEY.formatted(stored(table), index, column.storedName()));
      } else if (exists && !isNeeded) {
        migration.execute("ALTER TABLE %s DROP INDEX IF EXISTS %s".formatted(stored(table), index));
      }
    }
  }

  /** Reports what the user must know about the rows. */
  private void fill(TypedTable table, BiConsumer<Kind, String> gaps) {
    ClickHouseClient patient = client.withTimeout(PAGE_TIMEOUT);
    FeedPosition position = FeedPosition.read(client);
    TypedTableFiller filler = new TypedTableFiller(patient, table, position);
    filler.startWithOldest();
    filler.fill(position, FILL_TIME);
    if (!filler.isIdle()) {
      gaps.accept(Kind.INFO, "the worker is still adding older events, see 'hookline status'");
      return;
    }
    TypedTableGaps.describe(patient, table, gaps);
  }

  /** A dry run may precede the creation of the events' table. */
  private boolean lacksPayloads(TypedTable table) {
    String withoutPayload =
        "SELECT org FROM normalized_events WHERE %s AND %s AND (payload_expired OR erased) LIMIT 1"
            .formatted(table.sourceCondition(), table.typeCondition());
    return (!migration.isDryRun() || migration.exists(client.database() + ".normalized_events"))
        && !client.strings(Sql.of(withoutPayload)).isEmpty();
  }

  private static String allColumns(TypedTable table) {
    return EVENT_COLUMNS + ", " + declarations("", table);
  }

  private static String declarations(String prefix, TypedTable table) {
    StringJoiner declarations = new StringJoiner(", ");
    for (TypedColumn column : table.columns()) {
      declarations.add(prefix + column.storedName() + " " + column.storedType());
      if (table.state().partial()) {
        declarations.add(prefix + column.presenceName() + " Bool");
      }
    }
    if (table.previousValues().isPresent()) {
      PreviousValues.COLUMNS.forEach(
          name -> declarations.add(prefix + name + " " + PreviousValues.COLUMN_TYPE));
    }
    return declarations.toString();
  }

  private Optional<TypedTable> find(String name) {
    return TypedTables.ofComment(migration.readCatalog(COMMENTS).getOrDefault("typed_" + name, ""))
        .filter(table -> table.name().equals(name));
  }

  private String definition(TypedTable table) {
    return migration.readCatalog(CREATE_STATEMENTS).getOrDefault(table.storedName(), "");
  }

  private String stored(TypedTable table) {
    return client.database() + "." + table.storedName();
  }
}
