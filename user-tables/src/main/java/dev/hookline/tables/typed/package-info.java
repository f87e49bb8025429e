/**
 * Typed tables: one row for each event of a source, with values from its payload.
 *
 * <p>{@code TypedTableMigrator} turns a {@code TypedTableFile} into a table and its views. The
 * worker's {@code TypedTableFiller} finds the new events, and {@code TypedRowWriter} inserts their
 * rows.
 */
@NullMarked
package dev.hookline.tables.typed;

import org.jspecify.annotations.NullMarked;
