package dev.hookline.clients;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import java.util.function.BooleanSupplier;

/**
 * The clients of the three systems that an event passes through.
 *
 * @param clickHouse connects as the auditor
 * @param outboxMayHaveEvents whether accepted events may still wait for Kafka
 */
public record Connections(
    KafkaConfig kafka,
    FlinkClient flink,
    ClickHouseClient clickHouse,
    BooleanSupplier outboxMayHaveEvents) {

  /** Creates the clients of an installation without an outbox. */
  public Connections(KafkaConfig kafka, FlinkClient flink, ClickHouseClient clickHouse) {
    this(kafka, flink, clickHouse, () -> false);
  }

  /** Returns a copy with another client for ClickHouse. */
  public Connections with(ClickHouseClient other) {
    return new Connections(kafka, flink, other, outboxMayHaveEvents);
  }
}
