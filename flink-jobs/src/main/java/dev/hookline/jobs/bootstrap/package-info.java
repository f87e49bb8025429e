/** Fills the state of a job that starts without a checkpoint from the events in ClickHouse. */
@NullMarked
package dev.hookline.jobs.bootstrap;

import org.jspecify.annotations.NullMarked;
