/**
 * The Flink SQL connector for the ClickHouse sink, with {@code ClickHouseTableFactory} as its entry
 * point. Only the connector's options and its state are stable, not these classes.
 */
package dev.hookline.sink.sql;
