package dev.hookline.jobs.rows;

import dev.hookline.contract.Topics;
import dev.hookline.contract.WireRecord;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.provider.json.Text;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.RowWriter;
import dev.hookline.sink.clickhouse.TableSchema;
import org.jspecify.annotations.Nullable;

/** Rows of {@code rejected_events}, keyed by the record, its position and the reason. */
public final class RejectRows {
  /** The table's name. */
  public static final String TABLE = "rejected_events";

  /** The maximum block size. It leaves room for the largest record and the other columns. */
  public static final int MAX_BLOCK_BYTES = Topics.MAX_RECORD_BYTES + 100_000;

  /** The table's columns. */
  public static final TableSchema SCHEMA =
      TableSchema.of(
          Column.of("topic", "LowCardinality(String)"),
          Column.of("topic_id", "LowCardinality(String)"),
          Column.of("kafka_partition", "Int32"),
          Column.of("kafka_offset", "Int64"),
          Column.of("reason", "LowCardinality(String)"),
          Column.of("detail", "String"),
          Column.of("org", "String"),
          Column.of("source", "String"),
          Column.of("event_type", "String"),
          Column.of("event_id", "String"),
          Column.of("delivery_id", "String"),
          Column.of("hook_id", "String"),
          Column.of("received_at", "DateTime64(3, 'UTC')"),
          Column.of("content_hash", "String"),
          Column.of("payload", "Nullable(String)"),
          Column.of("payload_size", "UInt64"),
          Column.of("version", "UInt64"));

  private RejectRows() {}

  /** Writes the row of a reject, in the order of {@link #SCHEMA}. */
  public static void write(Reject reject, RowWriter row) {
    Reject.Metadata metadata = reject.metadata();
    row.string("topic", reject.topic())
        .string("topic_id", reject.topicId())
        .integer("kafka_partition", reject.partition())
        .integer("kafka_offset", reject.offset())
        .string("reason", reject.reason().wireName())
        .string("detail", Text.clean(reject.detail()))
        .string("org", Text.clean(metadata.org()))
        .string("source", Text.clean(metadata.source()))
        .string("event_type", Text.clean(metadata.eventType()))
        .string("event_id", Text.clean(metadata.eventId()))
        .string("delivery_id", Text.clean(metadata.deliveryId()))
        .string("hook_id", Text.clean(metadata.hookId()))
        .timestamp("received_at", metadata.receivedAt())
        .string("content_hash", Text.clean(metadata.contentHash()))
        .value("payload", payload(reject))
        .integer("payload_size", reject.size())
        .integer("version", 0);
  }

  /**
   * Returns the record's value byte for byte, so that it can be replayed, or null if it is missing.
   */
  private static byte @Nullable [] payload(Reject reject) {
    WireRecord wire = reject.wire();
    boolean isComplete =
        wire != null && wire.value() != null && wire.value().length == reject.size();
    return isComplete ? wire.value() : null;
  }
}
