package dev.hookline.sink.clickhouse.internal.client;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.row.BlockHeader;
import dev.hookline.sink.clickhouse.internal.row.TypeWidening;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The target of an INSERT statement.
 *
 * @param clause the text between {@code INSERT INTO} and {@code FORMAT}
 * @param settings additional server settings for this statement
 */
record InsertTarget(String clause, Map<String, String> settings) {

  /**
   * On servers that have it, this setting overrides the other deduplication settings for INSERT …
   * SELECT.
   */
  private static final String DEDUPLICATE_SELECT = "deduplicate_insert_select";

  private static final String COLUMNS =
      """
      SELECT name, type, (SELECT count() FROM system.settings WHERE name = {setting:String}) AS has_setting
      FROM system.columns WHERE database = {database:String} AND table = {table:String}""";

  /**
   * Returns a target that converts a block to the table's wider column types. The server rejects a
   * block whose header has different types from the table, so the block is read through {@code
   * input()}, which still honours its deduplication token.
   *
   * @return empty if no type differs, or if a column might not hold the block's values
   */
  static Optional<InsertTarget> converting(
      ServerConnection server, TargetTable table, SealedBlock block)
      throws QueryFailedException, InterruptedException {
    Map<String, String> stored = new HashMap<>();
    Map<String, String> settings = new HashMap<>();
    Map<String, String> parameters =
        Map.of("database", table.database(), "table", table.table(), "setting", DEDUPLICATE_SELECT);
    for (GenericRecord column : server.query(COLUMNS, parameters)) {
      stored.put(column.getString("name"), column.getString("type"));
      if (column.getLong("has_setting") > 0) {
        settings.put(DEDUPLICATE_SELECT, "force_enable");
      }
    }
    Map<String, String> written = BlockHeader.read(block.frame());
    StringJoiner names = new StringJoiner(", ");
    StringJoiner structure = new StringJoiner(", ");
    for (Map.Entry<String, String> column : written.entrySet()) {
      String type = stored.get(column.getKey());
      if (type == null || !TypeWidening.holds(type, column.getValue())) {
        return Optional.empty();
      }
      names.add(SqlText.identifier(column.getKey()));
      structure.add(SqlText.identifier(column.getKey()) + " " + column.getValue());
    }
    String clause =
        "%s (%s) SELECT * FROM input(%s)"
            .formatted(table.quoted(), names, SqlText.literal(structure.toString()));
    return stored.entrySet().containsAll(written.entrySet())
        ? Optional.empty()
        : Optional.of(new InsertTarget(clause, settings));
  }
}
