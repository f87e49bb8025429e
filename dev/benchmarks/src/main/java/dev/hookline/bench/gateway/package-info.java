/** Benchmarks the gateway against a bare HTTP server and a bare Kafka producer. */
@NullMarked
package dev.hookline.bench.gateway;

import org.jspecify.annotations.NullMarked;
