/** Sends messages to HTTP and Kafka destinations, with retries and a circuit breaker. */
@NullMarked
package dev.hookline.worker.send;

import org.jspecify.annotations.NullMarked;
