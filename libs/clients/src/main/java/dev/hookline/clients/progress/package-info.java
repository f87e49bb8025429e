/** Decides whether the job has caught up with Kafka. */
package dev.hookline.clients.progress;
