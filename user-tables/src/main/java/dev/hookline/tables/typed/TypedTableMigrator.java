package dev.hookline.tables.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.ContentHash;
import dev.hookline.schema.ClusterDdl;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Makes a typed table and its views match their file. A typed table can be the only copy of its
 * values, so nothing is ever dropped. A run that was killed can be repeated.
 */
public final class TypedTableMigrator {
  private static final Duration FILL_TIME = Duration.ofSeconds(30);
  private static final Duration PAGE_TIMEOUT = Duration.ofMinutes(5);

  /** The partitions are those of normalized_events, and the key has the same columns. */
  private static final String CREATE_TABLE =
      """
      CREATE TABLE IF NOT EXISTS %s (
          org LowCardinality(String), event_type LowCardinality(String), payload_time DateTime64(3, 'UTC'), event_id String,
          other_source LowCardinality(String),
          event_time DateTime64(3, 'UTC'), received_at DateTime64(3, 'UTC'), version UInt128, readable Bool, %s,
          INDEX by_received_at received_at TYPE minmax GRANULARITY 1,
          INDEX by_event_time event_time TYPE minmax GRANULARITY 1)
      ENGINE = ReplacingMergeTree(version) PARTITION BY toYYYYMM(payload_time)
      PRIMARY KEY (org, event_type, payload_time, event_id) ORDER BY (org, event_type, payload_time, event_id, other_source)
      SETTINGS enable_block_number_column = 1, min_free_disk_bytes_to_perform_insert = 268435456,
          merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0
      COMMENT %s""";

  /** ClickHouse can extend a sorting key only by a column that the same statement adds. */
  private static final String ADD_OTHER_SOURCE =
      """
      ALTER TABLE %s ADD COLUMN IF NOT EXISTS other_source LowCardinality(String),
          MODIFY ORDER BY (org, event_type, payload_time, event_id, other_source)""";

  private static final String INDEX_KEY =
      "ALTER TABLE %s ADD INDEX IF NOT EXISTS %s %s TYPE bloom_filter(0.001) GRANULARITY 1, MATERIALIZE INDEX %2$s";

  private static final String CREATE_VIEW =
      "CREATE OR REPLACE VIEW %s SQL SECURITY INVOKER AS (%s) COMMENT '%s'";

  private static final String VIEW_COMMENT = "Typed table of Hookline, revision ";
  private static final String CURRENT_COMMENT = "Current state of a typed table of Hookline";

  private static final String VIEWS_WITH_DEFINER =
      """
      SELECT name FROM system.tables WHERE database = currentDatabase() || '_own'
          AND startsWith(comment, {comment:String}) AND position(create_table_query, 'SQL SECURITY DEFINER') > 0""";

  private final ClickHouseClient client;
  private final String cluster;
  private final Consumer<String> report;

  /**
   * Creates an instance.
   *
   * @param client the migration user's client of Hookline's database
   * @param cluster empty for one server
   * @param report gets a line for each change, and for what is kept without a file
   */
  public TypedTableMigrator(ClickHouseClient client, String cluster, Consumer<String> report) {
    this.client = client;
    this.cluster = cluster;
    this.report = report;
  }

  /**
   * Upgrades the tables of 0.4.0, with or without a file. Their views have a definer who may read
   * payloads. Their numbers may be rounded, so a new revision makes the worker read them again.
   */
  public void upgrade() {
    for (String name : client.strings(Sql.of(VIEWS_WITH_DEFINER).bind("comment", VIEW_COMMENT))) {
      Optional<TypedTable> old = find(name);
      if (old.isEmpty()) {
        continue; // without its table, the view fails before it evaluates anything
      }
      TypedTable table = old.get().withRevision(old.get().revision() + 1);
      writeDefinition(table);
      createViews(table);
      report.accept("upgraded " + view(name) + "; the worker reads its payloads again");
    }
  }

  /**
   * Creates or changes a table, and fills it for up to 30 s. The worker does the rest.
   *
   * @throws HooklineException if the change would lose values, or if ClickHouse fails
   */
  public void apply(String name, TypedTableFile file) {
    TypedTable wanted = file.toTable(name, System.currentTimeMillis());
    requireOwnView(name, VIEW_COMMENT, "rename the file");
    if (!file.key().isEmpty()) {
      requireOwnView(
          name + TypedTable.CURRENT, CURRENT_COMMENT, "rename one of the two, or remove 'key'");
    }
    requireKnownTimeZones(wanted);
    Optional<TypedTable> old = find(name);
    old.ifPresentOrElse(table -> change(table, wanted), () -> create(wanted));
    TypedTable table =
        find(name)
            .orElseThrow(
                () ->
                    HooklineException.error(
                        stored(wanted) + " exists, and is no typed table; rename the file"));
    if (!hasViews(table)) {
      indexKey(table);
      createViews(table);
      String views = view(name) + (hasKey(table) ? " and " + view(name + TypedTable.CURRENT) : "");
      report.accept((old.isEmpty() ? "created " : "changed ") + views);
      fill(table).forEach(gap -> report.accept("  " + name + ": " + gap));
    }
  }

  /** Says how to drop a table that has no file. It also creates the views, which no backup has. */
  public void keep(TypedTable table) {
    if (viewComment(table.name()).isEmpty()) {
      createViews(table);
    }
    StringJoiner drop = new StringJoiner("; ");
    drop.add(onCluster("DROP TABLE IF EXISTS " + stored(table)));
    drop.add(onCluster("DROP VIEW IF EXISTS " + view(table.name())));
    if (hasCurrentView(table)) {
      drop.add(onCluster("DROP VIEW IF EXISTS " + view(table.name() + TypedTable.CURRENT)));
    }
    report.accept(
        "kept %s, which has no file, and is still filled; to delete it: %s"
            .formatted(view(table.name()), drop));
  }

  private void requireOwnView(String name, String comment, String advice) {
    if (viewComment(name).filter(found -> !found.startsWith(comment)).isPresent()) {
      throw HooklineException.error(view(name) + " exists, and is another table; " + advice);
    }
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

  private void create(TypedTable table) {
    execute(
        CREATE_TABLE.formatted(
            stored(table), declarations("", table), Literals.of(TypedTables.comment(table))));
  }

  private void change(TypedTable old, TypedTable wanted) {
    TypedTableChange change = new TypedTableChange(client.withTimeout(PAGE_TIMEOUT), old, wanted);
    change.requireNoLoss();
    TypedTable table = change.result();
    for (TypedColumn column : change.removedColumns()) {
      report.accept(
          "kept the column %s %s, which %s.yaml no longer has; to delete it: %s"
              .formatted(
                  column.name(),
                  column.displayType(),
                  table.name(),
                  onCluster(
                      "ALTER TABLE %s DROP COLUMN %s"
                          .formatted(stored(table), column.storedName()))));
    }
    if (table.equals(old)) {
      return;
    }
    // The columns come first, because the worker follows the comment.
    if (table.hasOtherSources()
        && !TypedTables.storedColumns(client, old).contains("other_source")) {
      execute(ADD_OTHER_SOURCE.formatted(stored(table)));
    }
    execute(
        "ALTER TABLE %s %s"
            .formatted(stored(table), declarations("ADD COLUMN IF NOT EXISTS ", table)));
    writeDefinition(table);
  }

  private void writeDefinition(TypedTable table) {
    execute(
        "ALTER TABLE %s MODIFY COMMENT %s"
            .formatted(stored(table), Literals.of(TypedTables.comment(table))));
  }

  /**
   * Gives each column of the key a skip index, so that a query for one object reads few rows. An
   * index that is no longer needed would keep the user from dropping its column.
   */
  private void indexKey(TypedTable table) {
    String definition =
        client.one(
            Sql.of(
                    "SELECT create_table_query FROM system.tables WHERE database = currentDatabase() AND name = {name:String}")
                .bind("name", table.storedName()),
            String.class);
    for (TypedColumn column : table.columns()) {
      String index = "by_" + column.storedName();
      boolean isNeeded =
          !column.removed()
              && table.state().key().contains(column.name())
              && column.type().matches("String|U?Int\\d+");
      boolean exists = definition.contains("INDEX " + index + " ");
      if (isNeeded && !exists) {
        execute(INDEX_KEY.formatted(stored(table), index, column.storedName()));
      } else if (exists && !isNeeded) {
        execute("ALTER TABLE %s DROP INDEX IF EXISTS %s".formatted(stored(table), index));
      }
    }
  }

  private boolean hasViews(TypedTable table) {
    return viewComment(table.name()).equals(Optional.of(commentOfView(table)))
        && hasCurrentView(table) == hasKey(table);
  }

  private boolean hasCurrentView(TypedTable table) {
    return viewComment(table.name() + TypedTable.CURRENT).equals(Optional.of(CURRENT_COMMENT));
  }

  private static boolean hasKey(TypedTable table) {
    return !table.state().key().isEmpty();
  }

  private static String commentOfView(TypedTable table) {
    String checksum = ContentHash.of(TypedTables.comment(table).getBytes(UTF_8));
    return VIEW_COMMENT + table.revision() + ", checksum " + checksum;
  }

  /** The view of the events comes last, because its comment says that both are up to date. */
  private void createViews(TypedTable table) {
    TypedViews queries = new TypedViews(client.database(), table);
    String current = view(table.name() + TypedTable.CURRENT);
    execute("CREATE DATABASE IF NOT EXISTS " + client.database() + "_own");
    if (hasKey(table)) {
      execute(CREATE_VIEW.formatted(current, queries.current(), CURRENT_COMMENT));
    } else if (hasCurrentView(table)) {
      execute("DROP VIEW IF EXISTS " + current);
    }
    execute(CREATE_VIEW.formatted(view(table.name()), queries.events(), commentOfView(table)));
  }

  /** Returns what the user must know about the rows. */
  private List<String> fill(TypedTable table) {
    ClickHouseClient patient = client.withTimeout(PAGE_TIMEOUT);
    EventPosition position = EventPosition.read(client);
    TypedTableFiller filler = new TypedTableFiller(patient, table, position);
    filler.fill(position, FILL_TIME);
    if (filler.isIncomplete()) {
      return List.of("the worker is still adding older events, see 'hookline status'");
    }
    List<String> gaps = new ArrayList<>(TypedTableGaps.describe(patient, table));
    String withoutPayload =
        "SELECT org FROM normalized_events WHERE %s AND %s AND (payload_expired OR erased) LIMIT 1"
            .formatted(table.sourceCondition(), table.typeCondition());
    if (!client.strings(Sql.of(withoutPayload)).isEmpty()) {
      gaps.add("where the payload is gone, a row keeps its values, and new columns are NULL");
    }
    return gaps;
  }

  private static String declarations(String prefix, TypedTable table) {
    return table.columns().stream()
        .map(column -> prefix + column.storedName() + " " + column.storedType())
        .collect(Collectors.joining(", "));
  }

  private Optional<TypedTable> find(String name) {
    return TypedTables.list(client).stream().filter(table -> table.name().equals(name)).findAny();
  }

  private Optional<String> viewComment(String name) {
    String comment =
        "SELECT comment FROM system.tables WHERE database = currentDatabase() || '_own' AND name = {name:String}";
    return client.strings(Sql.of(comment).bind("name", name)).stream().findAny();
  }

  private String stored(TypedTable table) {
    return client.database() + "." + table.storedName();
  }

  private String view(String name) {
    return client.database() + "_own." + name;
  }

  private void execute(String statement) {
    client.execute(Sql.of(onCluster(statement)));
  }

  private String onCluster(String statement) {
    return cluster.isEmpty() ? statement : ClusterDdl.rewrite(statement, cluster);
  }
}
