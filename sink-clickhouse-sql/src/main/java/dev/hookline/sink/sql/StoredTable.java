package dev.hookline.sink.sql;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.row.ParsedType;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table in ClickHouse.
 *
 * @param name quoted for a statement
 * @param engine with its arguments and clauses; empty if the table does not exist
 * @param sortingKey the expressions of ORDER BY, without quotes around a column
 * @param types by column
 * @param keyColumns the columns that ORDER BY or PARTITION BY uses
 */
record StoredTable(
    String name,
    String engine,
    List<String> sortingKey,
    Map<String, String> types,
    List<String> keyColumns,
    ZoneId serverZone) {
  /** A replicated table has its path and its replica's name before the two columns. */
  private static final Pattern WITH_DELETES =
      Pattern.compile("\\w*ReplacingMergeTree\\((?:'[^']*', )*`?([^',`)]+)`?, `?([^',`)]+)`?\\)");

  private static final String TABLE =
      """
      SELECT any(engine_full) AS definition, any(sorting_key) AS sorting, serverTimezone() AS zone,
          concat(' ', sorting, ' ', any(partition_key)) AS keys
      FROM system.tables WHERE database = {database:String} AND name = {table:String}""";

  private static final String COLUMNS =
      """
      SELECT name, type, toUInt64(is_in_sorting_key OR is_in_partition_key) AS in_key
      FROM system.columns WHERE database = {database:String} AND table = {table:String}
      ORDER BY name""";

  static StoredTable read(ConnectionSettings connection, TargetTable target)
      throws IOException, InterruptedException {
    try (ServerConnection server = new ServerConnection(connection, target)) {
      Map<String, String> name = Map.of("database", target.database(), "table", target.table());
      GenericRecord table = server.query(TABLE, name).get(0);
      Map<String, String> types = new HashMap<>();
      List<String> keyColumns = new ArrayList<>();
      for (GenericRecord column : server.query(COLUMNS, name)) {
        types.put(column.getString("name"), column.getString("type"));
        // The server does not mark a column if a key uses only its subcolumn, such as json.path.
        String subcolumn = ".*\\W" + Pattern.quote(column.getString("name")) + "`?\\..*";
        if (column.getLong("in_key") > 0 || table.getString("keys").matches(subcolumn)) {
          keyColumns.add(column.getString("name"));
        }
      }
      return new StoredTable(
          target.quoted(),
          table.getString("definition"),
          expressions(table.getString("sorting")),
          types,
          keyColumns,
          ZoneId.of(table.getString("zone")));
    }
  }

  /** Returns the engine's version column and its deletion flag; empty unless it has both. */
  List<String> changelogColumns() {
    Matcher columns = WITH_DELETES.matcher(engine);
    return columns.lookingAt() ? List.of(columns.group(1), columns.group(2)) : List.of();
  }

  private static List<String> expressions(String key) {
    if (key.isEmpty()) {
      return List.of();
    }
    return ParsedType.parse("(" + key + ")").arguments().stream()
        .map(expression -> expression.replaceAll("^[(`]+|[)`]*( DESC)?$", ""))
        .toList();
  }
}
