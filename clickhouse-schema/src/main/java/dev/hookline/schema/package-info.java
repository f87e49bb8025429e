/**
 * The ClickHouse schema: the migrations of the tables, the views, and the queries of the audit.
 * Uses neither Flink nor Kafka.
 */
@NullMarked
package dev.hookline.schema;

import org.jspecify.annotations.NullMarked;
