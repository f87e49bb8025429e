/** Converts events, hours and rejects to rows of the tables. */
@NullMarked
package dev.hookline.jobs.rows;

import org.jspecify.annotations.NullMarked;
