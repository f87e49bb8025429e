/** Kafka brokers as processes. */
@NullMarked
package dev.hookline.standalone.servers.kafka;

import org.jspecify.annotations.NullMarked;
