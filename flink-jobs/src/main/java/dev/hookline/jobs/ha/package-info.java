/**
 * High availability services that store only the leader and the checkpoints. This code runs in the
 * JobManager, and is not part of the job graph.
 */
@NullMarked
package dev.hookline.jobs.ha;

import org.jspecify.annotations.NullMarked;
