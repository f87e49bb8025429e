/**
 * Validates on startup that server, table and materialized views support the delivery mode, and
 * repairs views after a server crash.
 */
@NullMarked
package dev.hookline.sink.clickhouse.internal.check;

import org.jspecify.annotations.NullMarked;
