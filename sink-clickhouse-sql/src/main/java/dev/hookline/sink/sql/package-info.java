/**
 * The ClickHouse sink as a connector for Flink SQL. Start at {@code ClickHouseTableFactory}. Only
 * the connector's options and its state are stable, not these classes.
 */
package dev.hookline.sink.sql;
