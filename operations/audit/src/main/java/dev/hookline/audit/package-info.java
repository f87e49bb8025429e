/**
 * The audit: compares what Kafka holds with what ClickHouse shows, identity by identity, and
 * recounts the aggregates. docs/reference/audit.md says what each number means and what it cannot
 * see.
 */
@NullMarked
package dev.hookline.audit;

import org.jspecify.annotations.NullMarked;
