package dev.hookline.jobs.rows;

import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.RowWriter;
import dev.hookline.sink.clickhouse.TableSchema;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Rows of {@code normalized_events}. */
public final class EventRows {
  /** The table's name. */
  public static final String TABLE = "normalized_events";

  /** The table's partition key. It depends only on the payload. */
  public static final String PARTITION_BY = "toYYYYMM(payload_time)";

  /** The table's columns. */
  public static final TableSchema SCHEMA =
      TableSchema.of(
          Column.of("org", "LowCardinality(String)"),
          Column.of("source", "LowCardinality(String)"),
          Column.of("event_type", "LowCardinality(String)"),
          Column.of("action", "LowCardinality(String)"),
          Column.of("event_id", "String"),
          Column.of("delivery_id", "String"),
          Column.of("hook_id", "String"),
          Column.of("repo_id", "UInt64"),
          Column.of("repo_name", "String"),
          Column.of("actor_id", "String"),
          Column.of("actor_login", "String"),
          Column.of("actor_kind", "LowCardinality(String)"),
          Column.of("entity_id", "String"),
          Column.of("payload_time", "DateTime64(3, 'UTC')"),
          Column.of("event_time", "DateTime64(3, 'UTC')"),
          Column.of("event_time_source", "LowCardinality(String)"),
          Column.of("received_at", "DateTime64(3, 'UTC')"),
          Column.of("late", "UInt8"),
          Column.of("content_hash", "String"),
          Column.of("topic_id", "LowCardinality(String)"),
          Column.of("kafka_partition", "Int32"),
          Column.of("kafka_offset", "Int64"),
          Column.of("person_id", "String"),
          Column.of("person_login", "String"),
          Column.of("contributions", "Map(LowCardinality(String), Int64)"),
          Column.of("hourly_off", "UInt8"),
          Column.of("import_keys", "Array(Int64)"),
          Column.of("batch_position", "UInt16"),
          Column.of("payload", "Nullable(String)"),
          Column.of("payload_size", "UInt64"),
          Column.of("version", "UInt64"));

  /**
   * The maximum block size. It is large so that each checkpoint creates few parts for ClickHouse to
   * merge.
   */
  public static final int MAX_BLOCK_BYTES = 64_000_000;

  /**
   * The size of the {@code payload_size} and {@code version} columns, which follow the payload.
   * {@link #payloadOf} relies on this, so add new columns before the payload.
   */
  private static final int BYTES_AFTER_PAYLOAD = 2 * Long.BYTES;

  private EventRows() {}

  /** Writes the row of an event, in the order of {@link #SCHEMA}. */
  public static void write(NormalizedEvent event, RowWriter row) {
    write(event, /* hourlyOff= */ false, row);
  }

  /** Like {@link #write}, but without the person, because hourly activity is switched off. */
  public static void writeWithoutPerson(NormalizedEvent event, RowWriter row) {
    write(event, /* hourlyOff= */ true, row);
  }

  private static void write(NormalizedEvent event, boolean hourlyOff, RowWriter row) {
    NormalizedEvent.Receipt receipt = event.receipt();
    NormalizedEvent.Subject subject = event.subject();
    NormalizedEvent.EventTime time = event.time();
    row.string("org", event.identity().org())
        .string("source", event.identity().source())
        .string("event_type", receipt.eventType())
        .string("action", subject.action())
        .string("event_id", event.identity().eventId())
        .string("delivery_id", receipt.deliveryId())
        .string("hook_id", receipt.hookId())
        .integer("repo_id", subject.repoId())
        .string("repo_name", subject.repoName())
        .string("actor_id", subject.actor().id())
        .string("actor_login", subject.actor().login())
        .string("actor_kind", subject.actor().kind().wireName())
        .string("entity_id", subject.entityId())
        .timestamp("payload_time", time.payloadTime())
        .timestamp("event_time", time.eventTime())
        .string("event_time_source", time.source().wireName())
        .timestamp("received_at", receipt.receivedAt())
        .integer("late", time.late() ? 1 : 0)
        .string("content_hash", receipt.contentHash())
        .string("topic_id", receipt.topicId())
        .integer("kafka_partition", receipt.kafkaPartition())
        .integer("kafka_offset", receipt.kafkaOffset())
        .string("person_id", hourlyOff ? "" : event.credit().personId())
        .string("person_login", hourlyOff ? "" : event.credit().personLogin())
        .map("contributions", contributions(event))
        .integer("hourly_off", hourlyOff ? 1 : 0)
        .array("import_keys", event.importKeys())
        .integer("batch_position", receipt.batchPosition())
        .value("payload", event.payload().json())
        .integer("payload_size", event.payload().size())
        .integer("version", version(receipt.receivedAt()));
  }

  /** Returns the partition of an event's row: the month of the payload's time, such as 202511. */
  public static int partition(NormalizedEvent event) {
    return month(event.time().payloadTime());
  }

  /**
   * Returns the version of a row: 2^63 − {@code receivedAt} in epoch millis. The oldest delivery
   * has the highest version, so FINAL always keeps it.
   *
   * @param receivedAt after 1970
   */
  static long version(Instant receivedAt) {
    return Long.MAX_VALUE - receivedAt.toEpochMilli() + 1;
  }

  /** Returns the same as ClickHouse's {@code toYYYYMM}, in UTC. */
  static int month(Instant time) {
    ZonedDateTime utc = time.atZone(ZoneOffset.UTC);
    return utc.getYear() * 100 + utc.getMonthValue();
  }

  private static Map<String, Long> contributions(NormalizedEvent event) {
    if (event.credit().contributions().isEmpty()) {
      return Map.of();
    }
    Map<String, Long> byColumn = new LinkedHashMap<>();
    event
        .credit()
        .contributions()
        .forEach((metric, amount) -> byColumn.put(metric.column(), amount));
    return byColumn;
  }

  /** Returns the payload of an encoded row, given the payload's size in bytes. */
  static byte[] payloadOf(byte[] row, int size) {
    int end = row.length - BYTES_AFTER_PAYLOAD;
    return Arrays.copyOfRange(row, end - size, end);
  }
}
