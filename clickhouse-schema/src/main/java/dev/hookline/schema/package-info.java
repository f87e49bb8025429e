/**
 * The ClickHouse schema: migrations that create tables and views, and the queries of the audit.
 * Uses neither Flink nor Kafka.
 */
@NullMarked
package dev.hookline.schema;

import org.jspecify.annotations.NullMarked;
