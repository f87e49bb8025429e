/** Runs in the JobManager, beside the job: high availability that keeps only the checkpoints. */
@NullMarked
package dev.hookline.jobs.ha;

import org.jspecify.annotations.NullMarked;
