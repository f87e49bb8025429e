/**
 * A Flink sink (Sink V2) that writes rows into a ClickHouse table, exactly once or at least once.
 *
 * <p>Start with {@link dev.hookline.sink.clickhouse.ClickHouseSink#builder()}. The packages under
 * {@code internal} may change without notice.
 */
@NullMarked
package dev.hookline.sink.clickhouse;

import org.jspecify.annotations.NullMarked;
