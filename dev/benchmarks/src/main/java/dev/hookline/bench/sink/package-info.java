/** Benchmarks the sink against ClickHouse's client and Flink's JDBC sink. */
package dev.hookline.bench.sink;
