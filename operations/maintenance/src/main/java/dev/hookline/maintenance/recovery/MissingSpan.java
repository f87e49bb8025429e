package dev.hookline.maintenance.recovery;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The time span in which the gateway may have accepted events that are now in neither ClickHouse
 * nor Kafka. It is computed only from the recorded log truncations and from the rows whose records
 * have left Kafka, so a repeated recovery finds the same span.
 *
 * @param from the epoch if the start is unknown; never after {@code until}
 */
public record MissingSpan(Instant from, Instant until) {

  /** How far the times of receipt may be out of order within a partition. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /**
   * Selects the last row of each partition whose record has left Kafka. A missing time of receipt
   * is returned as the epoch.
   */
  private static final String LAST_STORED =
      """
      SELECT topic_id, kafka_partition, max(kafka_offset) AS last_offset,
          argMaxIf(received_at, kafka_offset, received_at > 0) AS last_time
      FROM (
          SELECT topic_id, kafka_partition, kafka_offset, received_at FROM normalized_events
          UNION ALL
          SELECT topic_id, kafka_partition, kafka_offset, received_at FROM rejected_events)
      WHERE NOT %s AND NOT %s AND position(topic_id, '@') = 0
      GROUP BY topic_id, kafka_partition
      ORDER BY max(max(received_at)) OVER (PARTITION BY topic_id), topic_id""";

  private record LastRecord(
      String topicId, int kafkaPartition, long lastOffset, Instant lastTime) {}

  /**
   * Returns the span that covers all truncations, and all gaps between the last stored rows and the
   * first records in Kafka. Empty if there are none.
   *
   * @param firstRecords the time of the first record of each partition that has one
   */
  static Optional<MissingSpan> find(
      ClickHouseClient clickHouse,
      OffsetRanges topic,
      Map<Integer, Instant> firstRecords,
      List<Truncation> truncations,
      Instant now) {
    Map<Integer, LastRecord> lastOfThisTopic = new HashMap<>();
    Map<String, Instant> earlierTopics = new HashMap<>();
    String newestEarlierTopic = "";
    Sql lastStored = Sql.of(LAST_STORED.formatted(topic.containsSql(), topic.beyondSql()));
    for (LastRecord last :
        clickHouse.list(lastStored.bindAll(topic.parameters()), LastRecord.class)) {
      if (topic.isTopic(last.topicId())) {
        lastOfThisTopic.put(last.kafkaPartition(), last);
      } else {
        // Takes the earliest time, because the job may have left any partition unfinished.
        earlierTopics.merge(last.topicId(), last.lastTime(), MissingSpan::min);
        newestEarlierTopic = last.topicId();
      }
    }
    // A replaced topic no longer counts once records of the new topic have expired too.
    Optional<Instant> replacedAt =
        Optional.ofNullable(earlierTopics.get(newestEarlierTopic))
            .filter(time -> lastOfThisTopic.isEmpty());
    Instant firstOfAll = firstRecords.values().stream().reduce(MissingSpan::min).orElse(now);
    List<MissingSpan> gaps = new ArrayList<>();
    replacedAt.ifPresent(from -> gaps.add(between(from, firstOfAll, now)));
    for (Map.Entry<Integer, OffsetRanges.Range> partition : topic.ranges().entrySet()) {
      LastRecord none =
          new LastRecord("", partition.getKey(), -1, replacedAt.orElse(Instant.EPOCH));
      LastRecord last = lastOfThisTopic.getOrDefault(partition.getKey(), none);
      if (last.lastOffset() + 1 < partition.getValue().from()) {
        gaps.add(between(last.lastTime(), firstRecords.getOrDefault(partition.getKey(), now), now));
      }
    }
    truncations.forEach(
        truncation -> gaps.add(between(truncation.from(), truncation.until(), now)));
    return gaps.stream().reduce(MissingSpan::union);
  }

  /**
   * Returns the gap between two times, widened by the margin. If the times are in the wrong order,
   * a clock has jumped and either time may be wrong, so the start is reported as unknown.
   */
  private static MissingSpan between(Instant before, Instant after, Instant now) {
    Instant from = max(Instant.EPOCH, before.minus(MARGIN));
    Instant until = max(after, min(now, after.plus(MARGIN)));
    return before.isAfter(until)
        ? new MissingSpan(Instant.EPOCH, max(before, now))
        : new MissingSpan(from, until);
  }

  private MissingSpan union(MissingSpan other) {
    return new MissingSpan(min(from, other.from), max(until, other.until));
  }

  private static Instant min(Instant a, Instant b) {
    return a.isBefore(b) ? a : b;
  }

  private static Instant max(Instant a, Instant b) {
    return a.isAfter(b) ? a : b;
  }
}
