package dev.hookline.schema.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.internal.ClusterDdl;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Makes a typed table and its view match their file. A typed table can be the only copy of its
 * values, so nothing is ever dropped. A run that was killed can be repeated.
 */
public final class TypedTableMigrator {
  private static final Duration FILL_TIME = Duration.ofSeconds(30);
  private static final Duration PAGE_TIMEOUT = Duration.ofMinutes(5);

  /** The key and the partitions are those of normalized_events. */
  private static final String CREATE_TABLE =
      """
      CREATE TABLE IF NOT EXISTS %s (
          org LowCardinality(String), event_type LowCardinality(String), payload_time DateTime64(3, 'UTC'), event_id String,
          event_time DateTime64(3, 'UTC'), received_at DateTime64(3, 'UTC'), version UInt128, readable Bool, %s,
          INDEX by_received_at received_at TYPE minmax GRANULARITY 1,
          INDEX by_event_time event_time TYPE minmax GRANULARITY 1)
      ENGINE = ReplacingMergeTree(version) PARTITION BY toYYYYMM(payload_time) ORDER BY (org, event_type, payload_time, event_id)
      SETTINGS enable_block_number_column = 1, min_free_disk_bytes_to_perform_insert = 268435456,
          merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0
      COMMENT %s""";

  /** The view needs no definer, because its readers may read the stored table. */
  private static final String CREATE_VIEW =
      """
      CREATE OR REPLACE VIEW %s SQL SECURITY INVOKER
      AS (SELECT org, event_id, event_type, event_time, %s FROM %s AS _stored FINAL WHERE %s) COMMENT '%s'""";

  private static final String VIEW_COMMENT = "Typed table of Hookline, revision ";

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
      createView(table);
      report.accept("upgraded " + view(name) + "; the worker reads its payloads again");
    }
  }

  /**
   * Creates or changes a table, and fills it for up to 30 s. The worker does the rest.
   *
   * @throws HooklineException if the change would hide values, or if ClickHouse fails
   */
  public void apply(String name, TypedTableFile file) {
    Optional<String> viewComment = viewComment(name);
    if (viewComment.filter(comment -> !comment.startsWith(VIEW_COMMENT)).isPresent()) {
      throw HooklineException.error(view(name) + " exists, and is no typed table; rename the file");
    }
    List<TypedColumn> columns = new ArrayList<>();
    file.columns()
        .forEach(
            (key, column) ->
                columns.add(
                    new TypedColumn(
                        key, column.path(), column.type(), column.keep(), /* removed= */ false)));
    TypedTable wanted =
        new TypedTable(
            name,
            file.source(),
            file.types().orElse(List.of()),
            columns,
            System.currentTimeMillis());
    Optional<TypedTable> old = find(name);
    old.ifPresentOrElse(table -> change(table, wanted), () -> create(wanted));

    TypedTable table =
        find(name)
            .orElseThrow(
                () ->
                    HooklineException.error(
                        stored(wanted) + " exists, and is no typed table; rename the file"));
    if (!viewComment.equals(Optional.of(VIEW_COMMENT + table.revision()))) {
      createView(table);
      report.accept((old.isEmpty() ? "created " : "changed ") + view(name) + fill(table));
    }
  }

  /** Says how to drop a table that has no file. It also creates the view, which no backup has. */
  public void keep(TypedTable table) {
    if (viewComment(table.name()).isEmpty()) {
      createView(table);
    }
    report.accept(
        "kept %s, which has no file, and is still filled; to delete it: %s; %s"
            .formatted(
                view(table.name()),
                onCluster("DROP TABLE IF EXISTS " + stored(table)),
                onCluster("DROP VIEW IF EXISTS " + view(table.name()))));
  }

  private void create(TypedTable table) {
    execute(
        CREATE_TABLE.formatted(
            stored(table), declarations("", table), Literals.of(TypedTables.comment(table))));
  }

  private void change(TypedTable old, TypedTable wanted) {
    if (!old.source().equals(wanted.source()) && hasRow(stored(old))) {
      throw HooklineException.error(
          "source: the table has events of %s; for another source, write another file"
              .formatted(old.source()));
    }
    List<String> storedNames = TypedTables.storedColumns(client, old);
    List<String> wantedNames = wanted.columns().stream().map(TypedColumn::storedName).toList();
    List<TypedColumn> columns = new ArrayList<>(wanted.columns());
    for (TypedColumn column : old.columns()) {
      if (!wantedNames.contains(column.storedName()) && storedNames.contains(column.storedName())) {
        keepRemoved(column, wanted);
        columns.add(column.asRemoved());
      }
    }
    TypedTable unrevised =
        new TypedTable(old.name(), wanted.source(), wanted.types(), columns, old.revision());
    if (unrevised.equals(old) && storedNames.containsAll(wantedNames)) {
      return;
    }
    TypedTable table = unrevised.withRevision(Math.max(old.revision() + 1, wanted.revision()));
    // The columns come first, because the worker follows the comment.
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
   * A new type is a new column. Under the old name, its sums would shrink by the removed payloads.
   */
  private void keepRemoved(TypedColumn column, TypedTable wanted) {
    boolean hasNewType =
        !column.removed()
            && wanted.columns().stream().anyMatch(other -> other.name().equals(column.name()));
    if (hasNewType && hasRemovedPayloads(wanted)) {
      throw HooklineException.error(
          "columns.%s.type: some payloads are gone, so their values cannot be read again; keep %s, and add a column of another name"
              .formatted(column.name(), column.type()));
    }
    report.accept(
        "kept the column %s %s, which %s.yaml no longer has; to delete it: %s"
            .formatted(
                column.name(),
                column.type(),
                wanted.name(),
                onCluster(
                    "ALTER TABLE %s DROP COLUMN %s"
                        .formatted(stored(wanted), column.storedName()))));
  }

  private boolean hasRemovedPayloads(TypedTable table) {
    return hasRow(
        "normalized_events WHERE source = %s AND %s AND (payload_expired OR erased)"
            .formatted(Literals.of(table.source()), table.typeCondition()));
  }

  private void createView(TypedTable table) {
    String columns =
        table.columns().stream()
            .filter(column -> !column.removed())
            .map(column -> "_stored.%s AS `%s`".formatted(column.storedName(), column.name()))
            .collect(Collectors.joining(", "));
    execute("CREATE DATABASE IF NOT EXISTS " + client.database() + "_own");
    execute(
        CREATE_VIEW.formatted(
            view(table.name()),
            columns,
            stored(table),
            table.typeCondition(),
            VIEW_COMMENT + table.revision()));
  }

  /** Returns what the user must know about the rows, or an empty string. */
  private String fill(TypedTable table) {
    EventPosition position = EventPosition.read(client);
    TypedTableFiller filler =
        new TypedTableFiller(client.withTimeout(PAGE_TIMEOUT), table, position);
    filler.fill(position, FILL_TIME);
    if (filler.isIncomplete()) {
      return "; the worker is still adding older events, see 'hookline status'";
    } else if (!hasRow(stored(table))) {
      return "; it is empty, because v_events has no event of its source and types yet";
    }
    return hasRemovedPayloads(table) ? "; new columns are NULL where the payload is gone" : "";
  }

  private static String declarations(String prefix, TypedTable table) {
    return table.columns().stream()
        .map(column -> prefix + column.storedName() + " " + ColumnTypes.storedType(column.type()))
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

  private boolean hasRow(String rows) {
    return !client.strings(Sql.of("SELECT org FROM " + rows + " LIMIT 1")).isEmpty();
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
