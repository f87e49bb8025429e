/**
 * The aggregates of a typed table: its current state, and its rollups. Both are stored in tables
 * whose merges take a maximum, so new rows can be added any number of times and in any order. Any
 * other change of the typed table leads to a rebuild. See ADR 0020.
 */
@NullMarked
package dev.hookline.tables.aggregate;

import org.jspecify.annotations.NullMarked;
