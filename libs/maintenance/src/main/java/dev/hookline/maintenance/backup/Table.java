package dev.hookline.maintenance.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Replicas;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table of the MergeTree family.
 *
 * @param engine with its arguments and clauses, but without what makes it replicated
 * @param columns those that an INSERT may name
 */
record Table(
    String name, String engine, String sortingKey, List<String> columns, boolean feedsViews) {

  private static final Pattern VERSION = Pattern.compile("ReplacingMergeTree\\((\\w+)");

  /** Reads the tables of the client's database, by name. */
  static Map<String, Table> all(ClickHouseClient client) {
    Map<String, Table> tables = new LinkedHashMap<>();
    client.rows(
        """
        SELECT name, engine_full, sorting_key, columns, notEmpty(dependencies_table)
        FROM system.tables AS t
        JOIN (
            SELECT table, groupArray(name) AS columns FROM system.columns
            WHERE database = currentDatabase() AND default_kind IN ('', 'DEFAULT') GROUP BY table
        ) AS c ON c.table = t.name
        WHERE database = currentDatabase() AND endsWith(engine, 'MergeTree') AND NOT startsWith(name, '.')
        ORDER BY name""",
        row -> tables.put(row.get(0).asText(), of(row)));
    return tables;
  }

  private static Table of(JsonNode row) {
    List<String> columns = new ArrayList<>();
    row.get(3).forEach(column -> columns.add(column.asText()));
    return new Table(
        row.get(0).asText(),
        Replicas.localEngine(row.get(1).asText()),
        row.get(2).asText(),
        columns,
        row.get(4).asInt() == 1);
  }

  static String quote(String identifier) {
    return "`" + identifier.replace("\\", "\\\\").replace("`", "\\`") + "`";
  }

  boolean replacesDuplicates() {
    return engine.startsWith("ReplacingMergeTree");
  }

  /** Returns an expression that is equal for rows of the same key and version. */
  String identity() {
    Matcher version = VERSION.matcher(engine);
    // As text, because the hash of a NULL is NULL.
    return "sipHash128(toString(tuple(%s, %s)))"
        .formatted(
            sortingKey.isEmpty() ? "0" : sortingKey, version.lookingAt() ? version.group(1) : "0");
  }
}
