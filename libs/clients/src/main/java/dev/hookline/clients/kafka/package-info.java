/** Reads and creates the Kafka topics. */
package dev.hookline.clients.kafka;
