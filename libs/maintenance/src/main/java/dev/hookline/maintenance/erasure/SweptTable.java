package dev.hookline.maintenance.erasure;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A table with text, as the server describes it. So a table that a later migration adds is swept
 * too.
 *
 * @param numbersRows whether a row keeps the number of its insert through merges
 * @param marksPayloads whether it has the column {@code erased}
 */
record SweptTable(
    String name,
    String uuid,
    boolean numbersRows,
    boolean marksPayloads,
    boolean isReplicated,
    List<Column> columns) {

  /** A column of strings, or of arrays of strings. */
  record Column(String name, boolean isArray, boolean isKey) {
    String quoted() {
      return quote(name);
    }
  }

  /** The inserts into one partition, up to a number. */
  record Partition(String id, long head) {}

  private static final Pattern TEXT =
      Pattern.compile("(Array\\()?(LowCardinality\\()?(Nullable\\()?String\\)*");

  /** These identify events and scopes. A change would break the deduplication or the audit. */
  private static final Set<String> IDENTITIES =
      Set.of(
          "org",
          "source",
          "event_type",
          "event_id",
          "delivery_id",
          "hook_id",
          "hook",
          "content_hash",
          "topic",
          "topic_id",
          "scope");

  /** Events come first, so that a rebuild cannot bring a name back. Facts follow their objects. */
  private static final String COLUMNS =
      """
      SELECT t.name, toString(t.uuid), match(t.engine_full, 'enable_block_number_column = (1|true)'),
          c.name, c.type, c.is_in_sorting_key OR c.is_in_partition_key, startsWith(t.engine, 'Replicated')
      FROM (SELECT * FROM system.columns WHERE database = currentDatabase()) AS c
      JOIN (SELECT name, uuid, engine, engine_full FROM system.tables WHERE database = currentDatabase()) AS t
          ON c.table = t.name
      WHERE endsWith(t.engine, 'MergeTree') AND c.default_kind IN ('', 'DEFAULT')
          AND t.name NOT IN ('schema_migrations', 'erasures', 'erasure_sweeps', 'backups')
      ORDER BY t.name != 'normalized_events', startsWith(t.name, 'fact_'), t.name, c.position""";

  static List<SweptTable> all(ClickHouseClient clickHouse) {
    Map<String, SweptTable> tables = new LinkedHashMap<>();
    List<String> marked = new ArrayList<>();
    clickHouse.rows(
        COLUMNS,
        row -> {
          String table = row.get(0).asText();
          String name = row.get(3).asText();
          String type = row.get(4).asText();
          if (name.equals("erased")) {
            marked.add(table);
          } else if (TEXT.matcher(type).matches() && !IDENTITIES.contains(name)) {
            tables
                .computeIfAbsent(
                    table,
                    first ->
                        new SweptTable(
                            table,
                            row.get(1).asText(),
                            row.get(2).asBoolean(),
                            false,
                            row.get(6).asBoolean(),
                            new ArrayList<>()))
                .columns
                .add(new Column(name, type.startsWith("Array"), row.get(5).asBoolean()));
          }
        });
    return tables.values().stream()
        .map(
            t ->
                new SweptTable(
                    t.name,
                    t.uuid,
                    t.numbersRows,
                    marked.contains(t.name),
                    t.isReplicated,
                    t.columns))
        .toList();
  }

  /** Returns the partitions of all tables, by the table's name. */
  static Map<String, List<Partition>> partitions(ClickHouseClient clickHouse) {
    Map<String, List<Partition>> partitions = new LinkedHashMap<>();
    clickHouse.rows(
        """
        SELECT table, partition_id, max(max_block_number) FROM system.parts
        WHERE database = currentDatabase() AND active AND rows > 0
        GROUP BY table, partition_id ORDER BY partition_id""",
        row ->
            partitions
                .computeIfAbsent(row.get(0).asText(), table -> new ArrayList<>())
                .add(new Partition(row.get(1).asText(), row.get(2).asLong())));
    return partitions;
  }

  /** Returns whether a rebuild or a restore has made the table, and will drop it. */
  boolean isStaging() {
    return name.matches("[a-z]+_[0-9a-f]{12}_.*");
  }

  String quoted() {
    return quote(name);
  }

  private static String quote(String identifier) {
    return "`" + identifier.replace("\\", "\\\\").replace("`", "\\`") + "`";
  }
}
