package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.table.MergeTreeTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers how far each partition has been swept for erased strings, so that the next sweep can
 * skip those rows. The progress is a ClickHouse block number, stored in {@code erasure_sweeps}.
 */
final class SweepProgress {

  /**
   * Selects the {@code swept_at} time for new progress rows. It is later than all stored times even
   * if the clock was set back, because the row with the latest time wins.
   */
  private static final Sql NEXT_TIME =
      Sql.of(
          "SELECT greatest(now64(3), max(swept_at) + toIntervalMillisecond(1)) FROM erasure_sweeps");

  private final ClickHouseClient writer;
  private final String erasuresHash;
  private final Map<String, Long> lastBlocks = new HashMap<>();
  private final List<ObjectNode> unsavedRows = new ArrayList<>();
  private Optional<FeedPosition> limit = Optional.empty();

  /**
   * Creates an instance in which nothing counts as swept until {@link #load} is called.
   *
   * @param erasuresHash identifies the set of erasures; a new erasure invalidates all progress
   */
  SweepProgress(ClickHouseClient writer, String erasuresHash) {
    this.writer = writer;
    this.erasuresHash = erasuresHash;
  }

  /** Keeps all marks at or before a position. */
  void limitTo(FeedPosition position) {
    limit = Optional.of(position);
  }

  /** Reads the progress of earlier sweeps. */
  void load() {
    record Row(String partition, long block) {}
    Sql sql =
        Sql.of("SELECT partition, block FROM erasure_sweeps FINAL WHERE erasures = {hash:String}");
    writer.forEach(
        sql.bind("hash", erasuresHash),
        Row.class,
        row -> lastBlocks.put(row.partition(), row.block()));
  }

  /** Returns the rows of a table that need a sweep, for each partition that has some. */
  List<SweptRows> unswept(MergeTreeTable table, FeedPosition position) {
    List<SweptRows> rows = new ArrayList<>();
    position
        .table(table.name())
        .lastBlocks()
        .forEach(
            (partition, last) -> {
              // The first block of a replicated table has the number 0.
              long swept = lastBlocks.getOrDefault(key(table, partition), -1L);
              if (swept != last) {
                // Block numbers start again if a table was emptied.
                rows.add(new SweptRows(table, partition, swept < last ? swept + 1 : 0));
              }
            });
    return rows;
  }

  /** Marks a partition as swept up to a position, in memory. {@link #save} stores the mark. */
  void markSwept(SweptRows rows, FeedPosition position) {
    Long last =
        limit.orElse(position).table(rows.table().name()).lastBlocks().get(rows.partition());
    if (last != null) {
      unsavedRows.add(
          JsonNodeFactory.instance
              .objectNode()
              .put("erasures", erasuresHash)
              .put("partition", key(rows.table(), rows.partition()))
              .put("block", last));
    }
  }

  void save() {
    if (!unsavedRows.isEmpty()) {
      String time = Literals.TIME.format(writer.one(NEXT_TIME, Instant.class));
      StringBuilder rows = new StringBuilder();
      unsavedRows.forEach(row -> rows.append(row.put("swept_at", time)));
      writer.insert("erasure_sweeps", "JSONEachRow", rows.toString().getBytes(UTF_8));
      unsavedRows.clear();
    }
  }

  private static String key(MergeTreeTable table, String partition) {
    return table.uuid() + "/" + table.name() + "/" + partition;
  }
}
