/** Runs the queries of the search and of the trace pages. */
@NullMarked
package dev.hookline.reports.query;

import org.jspecify.annotations.NullMarked;
