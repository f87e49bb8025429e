/** Publishes records to Kafka and reports the outcome. */
@NullMarked
package dev.hookline.gateway.publish;

import org.jspecify.annotations.NullMarked;
