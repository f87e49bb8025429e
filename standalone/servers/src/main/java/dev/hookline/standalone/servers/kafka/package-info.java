/** Kafka brokers as processes. */
package dev.hookline.standalone.servers.kafka;
