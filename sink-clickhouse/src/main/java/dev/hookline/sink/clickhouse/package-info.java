/**
 * A Flink Sink V2 that writes rows into a ClickHouse table in sealed blocks.
 *
 * <p>Start with {@link dev.hookline.sink.clickhouse.ClickHouseSink#builder()}. Everything below
 * {@code internal} may change without notice.
 */
@NullMarked
package dev.hookline.sink.clickhouse;

import org.jspecify.annotations.NullMarked;
