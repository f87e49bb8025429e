/** Publishes records to Kafka, or to the outbox as a fallback, and reports the outcome. */
@NullMarked
package dev.hookline.gateway.publish;

import org.jspecify.annotations.NullMarked;
