package dev.hookline.clients;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;

/**
 * The clients of the three systems that an event passes through.
 *
 * @param clickHouse connects as the auditor
 */
public record Connections(KafkaConfig kafka, FlinkClient flink, ClickHouseClient clickHouse) {}
