/**
 * The audit, which compares the records in Kafka with the rows in ClickHouse event by event, and
 * recounts the aggregates. docs/reference/audit.md explains each number, and what the audit cannot
 * detect.
 */
@NullMarked
package dev.hookline.audit;

import org.jspecify.annotations.NullMarked;
