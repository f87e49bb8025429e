/** The Flink job: reads the topic, counts each event once and writes the tables. */
@NullMarked
package dev.hookline.jobs;

import org.jspecify.annotations.NullMarked;
