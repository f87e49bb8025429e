/** Aggregates hourly activity per person, with the same result after any crash. */
package dev.hookline.jobs.metrics;
