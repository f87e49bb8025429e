/** Describes the typed and own tables, for the web page and {@code status}. */
@NullMarked
package dev.hookline.reports.table;

import org.jspecify.annotations.NullMarked;
