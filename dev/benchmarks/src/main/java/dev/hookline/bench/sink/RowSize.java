package dev.hookline.bench.sink;

import dev.hookline.jobs.rows.EventRows;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.RowWriter;
import dev.hookline.sink.clickhouse.TableSchema;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.apache.flink.types.Row;

/** Which columns of an event are written. */
enum RowSize {
  /** All columns: 10 kB on average. */
  LARGE,
  /** Six columns: about 100 bytes. */
  SMALL;

  TableSchema schema() {
    return this == LARGE
        ? EventRows.SCHEMA
        : TableSchema.of(
            Column.of("event_type", "LowCardinality(String)"),
            Column.of("event_id", "String"),
            Column.of("repo_id", "UInt64"),
            Column.of("repo_name", "String"),
            Column.of("payload_time", "DateTime64(3, 'UTC')"),
            Column.of("kafka_offset", "Int64"));
  }

  void write(NormalizedEvent event, RowWriter row) {
    if (this == LARGE) {
      EventRows.write(event, row);
      return;
    }
    row.string("event_type", event.receipt().eventType())
        .string("event_id", event.identity().eventId())
        .integer("repo_id", event.subject().repoId())
        .string("repo_name", event.subject().repoName())
        .timestamp("payload_time", event.time().payloadTime())
        .integer("kafka_offset", event.receipt().kafkaOffset());
  }

  static Row smallRow(NormalizedEvent event) {
    return Row.of(
        event.receipt().eventType(),
        event.identity().eventId(),
        event.subject().repoId(),
        event.subject().repoName(),
        LocalDateTime.ofInstant(event.time().payloadTime(), ZoneOffset.UTC),
        event.receipt().kafkaOffset());
  }
}
