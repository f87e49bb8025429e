package dev.hookline.clients;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import java.util.function.BooleanSupplier;

/** Access to the three systems that an event passes through: Kafka, Flink and ClickHouse. */
public final class Connections {

  private final KafkaConfig kafka;
  private final FlinkClient flink;
  private final ClickHouseClient clickHouse;
  private final BooleanSupplier outboxMayHaveEvents;

  /**
   * Bundles the clients of an installation.
   *
   * @param clickHouse a client whose user may read payloads, usually {@code hookline_auditor}
   * @param outboxMayHaveEvents tells whether the outbox may hold accepted events that are not in
   *     Kafka yet
   */
  public Connections(
      KafkaConfig kafka,
      FlinkClient flink,
      ClickHouseClient clickHouse,
      BooleanSupplier outboxMayHaveEvents) {
    this.kafka = kafka;
    this.flink = flink;
    this.clickHouse = clickHouse;
    this.outboxMayHaveEvents = outboxMayHaveEvents;
  }

  /** Bundles the clients of an installation without an outbox. */
  public Connections(KafkaConfig kafka, FlinkClient flink, ClickHouseClient clickHouse) {
    this(kafka, flink, clickHouse, () -> false);
  }

  public KafkaConfig kafka() {
    return kafka;
  }

  public FlinkClient flink() {
    return flink;
  }

  public ClickHouseClient clickHouse() {
    return clickHouse;
  }

  public boolean outboxMayHaveEvents() {
    return outboxMayHaveEvents.getAsBoolean();
  }

  public Connections with(ClickHouseClient other) {
    return new Connections(kafka, flink, other, outboxMayHaveEvents);
  }
}
