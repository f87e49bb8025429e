package dev.hookline.tables.aggregate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.TablePosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Optional;

/**
 * Records that an aggregate was complete when its table and its typed table had certain parts and
 * rows. That stays true while neither table changes, so nobody has to remove a position that is
 * outdated.
 *
 * @param checksum see {@link AggregateStore#checksum}
 */
record SavedPosition(TablePosition input, TablePosition stored, long checksum) {

  static final String TABLE = Aggregate.PREFIX + "positions";

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns the last position of an aggregate; empty if it has none that this release can read. */
  static Optional<SavedPosition> read(ClickHouseClient writer, Aggregate aggregate) {
    Sql query = Sql.of("SELECT position FROM " + TABLE + " FINAL WHERE name = {name:String}");
    List<String> rows = writer.strings(query.bind("name", aggregate.storedName()));
    try {
      return rows.isEmpty()
          ? Optional.empty()
          : Optional.of(JSON.readValue(rows.get(0), SavedPosition.class));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  void save(ClickHouseClient writer) {
    String row =
        JSON.createObjectNode()
            .put("name", stored.name())
            .put("position", JSON.valueToTree(this).toString())
            .toString();
    writer.insert(TABLE, "JSONEachRow", row.getBytes(UTF_8));
  }

  /**
   * Returns whether the server still has exactly these rows. A new row in the typed table is a
   * doubt too, because it may have replaced a row, and its writer may have died before the rebuild.
   */
  boolean holds(AggregateStore store, FeedPosition now) {
    // Only the checksum shows a lost part after a merge has closed the gap, or an insert has taken
    // the lost block's number.
    return isUnchanged(input, now) && isUnchanged(stored, now) && store.checksum(input) == checksum;
  }

  private static boolean isUnchanged(TablePosition saved, FeedPosition position) {
    TablePosition now = position.table(saved.name());
    return now.changedPartitions(saved).isEmpty() && now.newRows(saved).isEmpty();
  }
}
