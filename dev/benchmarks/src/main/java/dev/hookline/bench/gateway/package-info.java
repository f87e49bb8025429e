/** The gateway beside a bare HTTP server and a bare Kafka producer. */
package dev.hookline.bench.gateway;
