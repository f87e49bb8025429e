/** Benchmarks the sink against ClickHouse's client and Flink's JDBC sink. */
@NullMarked
package dev.hookline.bench.sink;

import org.jspecify.annotations.NullMarked;
