/** Decides whether the job has caught up with Kafka, and an application with the job. */
@NullMarked
package dev.hookline.clients.progress;

import org.jspecify.annotations.NullMarked;
