/** Aggregates hourly activity per person, with the same result after any crash. */
@NullMarked
package dev.hookline.jobs.metrics;

import org.jspecify.annotations.NullMarked;
