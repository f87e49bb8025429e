package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Copies a table from Debezium's JSON in Kafka. */
class DebeziumIT {
  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.CLICKHOUSE, ServerType.KAFKA);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder().setNumberSlotsPerTaskManager(2).build());

  private static final String TOPIC = "debezium-orders";
  private static final String CHANGES =
      """
      {"op":"r","before":null,"after":{"id":1,"status":"new"}}
      {"op":"c","before":null,"after":{"id":2,"status":"new"}}
      {"op":"c","before":null,"after":{"id":3,"status":"new"}}
      {"op":"c","before":null,"after":{"id":4,"status":"new"}}
      {"op":"u","before":{"id":2,"status":"new"},"after":{"id":2,"status":"paid"}}
      {"op":"d","before":{"id":3,"status":"new"},"after":null}
      {"op":"d","before":{"id":4,"status":"new"},"after":null}
      {"op":"c","before":null,"after":{"id":4,"status":"reopened"}}
      """;

  @AutoClose private final SqlSession sql = new SqlSession(STACK.clickHouse(), "streaming");

  @Test
  void appliesInsertsUpdatesAndDeletes() throws Exception {
    produceChanges();
    sql.clickHouse(
        "CREATE TABLE shop.t (id Int32, status String, version UInt64, is_deleted UInt8,"
            + " ingest_block UUID MATERIALIZED defaultValueOfTypeName('UUID'))"
            + " ENGINE = ReplacingMergeTree(version, is_deleted) ORDER BY (status, id)"
            + SqlSession.WINDOW);
    sql.declare("id INT PRIMARY KEY NOT ENFORCED, status STRING");
    sql.flink().getConfig().set("execution.checkpointing.interval", "200 ms");
    sql.run(
        """
        CREATE TABLE orders (id INT PRIMARY KEY NOT ENFORCED, status STRING)
        WITH ('connector' = 'kafka', 'topic' = '%s', 'properties.bootstrap.servers' = '%s',
          'format' = 'debezium-json', 'scan.startup.mode' = 'earliest-offset', 'scan.bounded.mode' = 'latest-offset')
        """
            .formatted(TOPIC, STACK.kafka().bootstrapServers()));

    sql.run("INSERT INTO t SELECT * FROM orders");

    assertThat(sql.clickHouse("SELECT concat(id, ' ', status) FROM shop.t FINAL ORDER BY id"))
        .containsExactly("1 new", "2 paid", "4 reopened");
  }

  private static void produceChanges() throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", STACK.kafka().bootstrapServers());
    try (Admin admin = Admin.create(settings);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get(2, TimeUnit.MINUTES);
      for (String change : CHANGES.lines().toList()) {
        producer.send(new ProducerRecord<>(TOPIC, change)).get(2, TimeUnit.MINUTES);
      }
    }
  }
}
