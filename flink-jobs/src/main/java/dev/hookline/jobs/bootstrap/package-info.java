/** Lets a job that lacks its newest checkpoint continue from the events in ClickHouse. */
@NullMarked
package dev.hookline.jobs.bootstrap;

import org.jspecify.annotations.NullMarked;
