/** Decides whether the job has caught up with Kafka. */
@NullMarked
package dev.hookline.clients.progress;

import org.jspecify.annotations.NullMarked;
