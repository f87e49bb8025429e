/** Benchmarks the gateway against a bare HTTP server and a bare Kafka producer. */
package dev.hookline.bench.gateway;
