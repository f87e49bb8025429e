/** Runs the product as real processes, with proxies in front of Kafka, Redis and ClickHouse. */
@NullMarked
package dev.hookline.chaos.stack;

import org.jspecify.annotations.NullMarked;
