/** Runs the queries of a page concurrently. */
@NullMarked
package dev.hookline.reports.query;

import org.jspecify.annotations.NullMarked;
