/** Derived tables: the result of a query, which ClickHouse refreshes on a schedule. */
@NullMarked
package dev.hookline.tables.derived;

import org.jspecify.annotations.NullMarked;
