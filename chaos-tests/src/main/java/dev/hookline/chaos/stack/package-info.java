/** Runs the product as real processes, with proxies in front of Kafka, Redis and ClickHouse. */
package dev.hookline.chaos.stack;
