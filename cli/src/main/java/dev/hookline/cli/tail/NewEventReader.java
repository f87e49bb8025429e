package dev.hookline.cli.tail;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.TablePosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Reads the events that are stored or rejected from now on. It follows the numbers of the inserted
 * blocks, because an event's row can be committed long after those of later events.
 */
final class NewEventReader {

  /** Bounds the memory of the keys, which hide a second copy of a row, as a replay inserts it. */
  private static final int MAX_KEYS = 200_000;

  private static final String NEW_ROWS =
      """
      SELECT sipHash64(org, source, event_id, ${key}) AS key, CAST(
          (formatDateTime(received_at, '%FT%T', 'UTC') || '.' || right(toString(received_at), 3) || 'Z', ${outcome}, org, source,
              leftUTF8(event_type, 255), leftUTF8(event_id, 255), leftUTF8(delivery_id, 255), ${reason}, true),
          'Tuple(received_at String, outcome String, org String, source String, type String, id String, delivery_id String, reason String, signed Bool)') AS line
      FROM ${table} WHERE ${new} ORDER BY received_at, key""";

  private record Row(long key, TailLine line) {}

  private final ClickHouseClient client;
  private final SequencedSet<Long> keys = new LinkedHashSet<>();
  private FeedPosition position;

  NewEventReader(ClickHouseClient client) {
    this.client = client;
    this.position = FeedPosition.read(client);
  }

  /** Passes on the rows since the last call that succeeded, each of them once. */
  void readNew(Consumer<TailLine> reader, Consumer<String> warnings) {
    FeedPosition now = FeedPosition.read(client);
    Sql query = Sql.of(NEW_ROWS);
    read(
        now,
        FeedPosition.EVENTS,
        query
            .with("outcome", "'stored'")
            .with("reason", "''")
            .with("key", "event_type, payload_time"),
        reader);
    read(
        now,
        "rejected_events",
        query
            .with("outcome", "'rejected'")
            .with("reason", "reason")
            .with("key", "reason, topic_id, kafka_partition, kafka_offset"),
        reader);
    if (!now.isSameServerRun(position)
        && !now.table(FeedPosition.EVENTS).continues(position.table(FeedPosition.EVENTS))) {
      warnings.accept(
          "ClickHouse has restarted without some of its rows, so events of that moment may not be shown");
    }
    position = now;
  }

  private void read(FeedPosition now, String table, Sql query, Consumer<TailLine> reader) {
    // A table that was created again numbers its blocks from the start.
    boolean isSameTable =
        now.table(table).uuid().equals(position.table(table).uuid())
            || now.table(table).replicated();
    TablePosition earlier = (isSameTable ? position : FeedPosition.START).table(table);
    now.table(table)
        .newRowsUpToHere(earlier)
        .ifPresent(
            rows ->
                client.forEach(
                    query.with("table", table).with("new", rows),
                    Row.class,
                    row -> {
                      if (keys.add(row.key())) {
                        reader.accept(row.line());
                      }
                      if (keys.size() > MAX_KEYS) {
                        keys.removeFirst();
                      }
                    }));
  }
}
