package dev.hookline.maintenance.recovery;

import dev.hookline.audit.TruncatedRowFinder;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.MutationRunner;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * Records where Kafka has lost the end of a partition's log, and marks the rows of the lost
 * records, because Kafka will reuse their offsets. A marked row gets an {@code @} suffix on its
 * {@code topic_id}, so that it is not mistaken for the row of a new record at the same offset. The
 * job must be stopped. Idempotent.
 */
final class TruncationRepair {

  /** The number of offsets whose rows are in memory at once. */
  private static final int PAGE_OFFSETS = 100_000;

  /** The number of rows in one mutation. Their hashes must fit into the statement. */
  private static final int MAX_ROWS = 5_000;

  /**
   * Limits which rows beyond the end of Kafka's log are attributed to a truncation: a row must be
   * within this many offsets of the log's end, the job's committed offset, or the previous lost
   * row. The job skips only a few offsets, where it drops duplicates, so a row further out stays
   * unmarked and the audit reports it as {@code invented}.
   */
  private static final int MAX_GAP = 100;

  private static final String STORED =
      """
      SELECT kafka_offset, received_at FROM normalized_events WHERE ${in_range}
      UNION ALL
      SELECT kafka_offset, received_at FROM rejected_events WHERE ${in_range}""";

  private static final String PAGES =
      "SELECT DISTINCT kafka_offset - kafka_offset % {size:Int64} AS page FROM (${stored}) ORDER BY page";

  /**
   * Inserts a truncation into {@code log_truncations}. The loss is assumed to begin at the {@code
   * received_at} of the last row before the lost offsets. That row may have been written after the
   * truncation, so the time of the first lost row is used if it is earlier.
   */
  private static final String RECORD =
      """
      INSERT INTO log_truncations
      SELECT {topic_id:String}, {partition:Int32}, {offset:Int64},
          least(argMax(received_at, (kafka_offset < {offset:Int64}, kafka_offset)), {first_lost:DateTime64(3, 'UTC')}),
          {now:DateTime64(3, 'UTC')}
      FROM (${stored}) WHERE received_at > 0""";

  private static final String RECENT =
      """
      SELECT kafka_partition AS partition, min(kafka_offset) AS offset, missing_from AS `from`, max(found_at) AS until
      FROM log_truncations WHERE found_at > {since:DateTime64(3, 'UTC')}
      GROUP BY topic_id, kafka_partition, missing_from ORDER BY until, partition""";

  /**
   * The SQL for the new {@code topic_id} of a reject whose record Kafka has lost. Each reject gets
   * its own suffix, because the same offset can be lost several times.
   */
  private static final String NEW_TOPIC_ID =
      "concat(topic_id, '@', lower(left(%s, 8)))".formatted(TruncatedRowFinder.HASH_SQL);

  private static final String COPY_DECISIONS =
      """
      INSERT INTO reject_decisions
      SELECT topic, new_topic_id, kafka_partition, kafka_offset, reason, event_id, decision, decided_at
      FROM reject_decisions JOIN (${rejects}) AS lost USING (${key})""";

  private static final String COPY_REJECTS =
      """
      INSERT INTO rejected_events SELECT * EXCEPT (new_topic_id) REPLACE (new_topic_id AS topic_id)
      FROM (${rejects}) SETTINGS insert_deduplicate = 0""";

  private static final String DECISION_KEY =
      "topic, topic_id, kafka_partition, kafka_offset, reason, event_id";

  private final ClickHouseClient writer;
  private final WebhookLog log;
  private final Instant now;

  TruncationRepair(ClickHouseClient writer, WebhookLog log, Instant now) {
    this.writer = writer;
    this.log = log;
    this.now = now;
  }

  /**
   * Finds and repairs truncations by comparing all rows with Kafka's log. Call it before the job's
   * committed offsets are reset.
   *
   * @return the truncations that recoveries have found in the last 7 days, or since Kafka's oldest
   *     record if that is older
   */
  List<Truncation> repair() {
    // A restore can bring back rejects that an earlier repair has already marked. They are marked
    // again first, so that they are not taken for a new truncation.
    moveRejects(
        "(%s, kafka_offset) IN (SELECT topic_id, kafka_offset FROM %s.rejected_events)"
            .formatted(NEW_TOPIC_ID, writer.database()));
    Map<Integer, Long> committed = log.committed();
    OffsetRanges topic = log.now();
    for (int partition : topic.ranges().keySet()) {
      repair(topic, partition, committed.getOrDefault(partition, 0L));
    }
    Instant since =
        log.firstTimes().values().stream()
            .reduce(now.minusMillis(Topics.RETENTION_MS), BinaryOperator.minBy(Instant::compareTo));
    Sql recent = Sql.of(RECENT).bind("since", since);
    return writer.list(recent, Truncation.class);
  }

  private void repair(OffsetRanges topic, int partition, long committed) {
    Range inLog = topic.ranges().get(partition);
    Sql stored = stored(topic, partition, new Range(inLog.from(), Long.MAX_VALUE));
    Sql pages = Sql.of(PAGES).with("stored", stored).bind("size", PAGE_OFFSETS);
    long readUntil = Math.max(inLog.to(), committed);
    boolean isRecorded = false;
    for (long page : writer.list(pages, Long.class)) {
      Range range = new Range(Math.max(page, inLog.from()), page + PAGE_OFFSETS);
      List<TruncatedRowFinder.Row> rows =
          TruncatedRowFinder.find(writer, log, topic, partition, range);
      int lost = 0;
      while (lost < rows.size() && rows.get(lost).offset() < readUntil + MAX_GAP) {
        readUntil = Math.max(readUntil, rows.get(lost++).offset());
      }
      if (lost > 0 && !isRecorded) {
        Instant firstLost =
            rows.stream()
                .map(TruncatedRowFinder.Row::receivedAt)
                .filter(Instant.EPOCH::isBefore)
                .findFirst()
                .orElse(now);
        record(topic, partition, Math.min(rows.get(0).offset(), inLog.to()), firstLost);
        isRecorded = true;
      }
      for (int from = 0; from < lost; from += MAX_ROWS) {
        markLost(rows.subList(from, Math.min(lost, from + MAX_ROWS)));
      }
    }
    if (!isRecorded && committed > inLog.to()) {
      record(topic, partition, inLog.to(), now); // ClickHouse has lost the rows too
    }
  }

  private void record(OffsetRanges topic, int partition, long offset, Instant firstLost) {
    writer.execute(
        Sql.of(RECORD)
            .with("stored", stored(topic, partition, new Range(0, offset + 1)))
            .bind("partition", partition)
            .bind("offset", offset)
            .bind("first_lost", firstLost)
            .bind("now", now));
  }

  private void markLost(List<TruncatedRowFinder.Row> rows) {
    List<String> hashes = rows.stream().map(TruncatedRowFinder.Row::hash).toList();
    String isLost =
        "kafka_offset >= %d AND %s IN %s"
            .formatted(rows.get(0).offset(), TruncatedRowFinder.HASH_SQL, Literals.of(hashes));
    new MutationRunner(writer, "normalized_events")
        .update(Sql.of("topic_id = concat(topic_id, '@truncated')"), Sql.of(isLost));
    moveRejects(isLost);
  }

  /**
   * Gives the matching rows of {@code rejected_events} and {@code reject_decisions} a new {@code
   * topic_id}. The rows are copied and then deleted, because a mutation cannot change a key column.
   */
  private void moveRejects(String isLost) {
    String rejects =
        "SELECT *, %s AS new_topic_id FROM %s.rejected_events WHERE %s"
            .formatted(NEW_TOPIC_ID, writer.database(), isLost);
    writer.execute(Sql.of(COPY_DECISIONS).with("rejects", rejects).with("key", DECISION_KEY));
    writer.execute(Sql.of(COPY_REJECTS).with("rejects", rejects));
    String isDecisionOfLost =
        "(%s) IN (SELECT %s FROM (%s))".formatted(DECISION_KEY, DECISION_KEY, rejects);
    Replicas.delete(writer, "reject_decisions", isDecisionOfLost);
    Replicas.delete(writer, "rejected_events", isLost);
  }

  private static Sql stored(OffsetRanges topic, int partition, Range range) {
    OffsetRanges offsets = new OffsetRanges(topic.topicId(), Map.of(partition, range));
    return Sql.of(STORED).with("in_range", offsets.containsSql()).bindAll(offsets.parameters());
  }
}
