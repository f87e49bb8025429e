package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Kafka offsets up to which audits have compared all the users' tables. They fall behind the
 * {@link AuditedOffsets} while a table cannot be compared. Catching up needs only the stored
 * events, so it also works after Kafka has deleted their records.
 *
 * @param topicId empty if no audit has passed
 * @param ends the offset after the last compared event, by partition
 */
record TableAuditOffsets(String topicId, Map<Integer, Long> ends) {

  /** The key in an audit's report. It is absent if the tables were compared to the end. */
  static final String KEY = "table_offsets";

  private static final String NEWEST =
      """
      SELECT topic_id, JSONExtract(report, if(JSONHas(report, {key:String}), {key:String}, 'to_offsets'), 'Map(String, Int64)') AS ends
      FROM audits WHERE complete_until IS NOT NULL AND audited_at = (
          SELECT argMax(audited_at, (started_at, complete_until)) FROM audits WHERE complete_until IS NOT NULL)""";

  static TableAuditOffsets read(ClickHouseClient clickHouse) {
    return clickHouse.list(Sql.of(NEWEST).bind("key", KEY), TableAuditOffsets.class).stream()
        .findFirst()
        .orElse(new TableAuditOffsets("", Map.of()));
  }

  /** Returns the audited offsets, together with the earlier ones that a table has skipped. */
  OffsetRanges withSkipped(OffsetRanges audited) {
    Map<Integer, Range> ranges = new TreeMap<>(audited.ranges());
    ranges.replaceAll(
        (partition, range) ->
            new Range(Math.min(range.from(), end(audited, partition)), range.to()));
    return new OffsetRanges(audited.topicId(), ranges);
  }

  /** Returns the part of the audited offsets that no earlier audit has compared. */
  OffsetRanges uncompared(OffsetRanges audited) {
    Map<Integer, Range> ranges = new TreeMap<>(audited.ranges());
    ranges.replaceAll(
        (partition, range) -> new Range(Math.min(range.to(), end(audited, partition)), range.to()));
    return new OffsetRanges(audited.topicId(), ranges);
  }

  /** The offsets of a replaced topic mean nothing. The audit reports that as a gap. */
  private long end(OffsetRanges audited, int partition) {
    long first = audited.ranges().get(partition).from();
    return topicId.equals(audited.topicId()) ? ends.getOrDefault(partition, first) : first;
  }
}
