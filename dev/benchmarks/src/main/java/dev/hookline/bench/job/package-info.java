/** Benchmarks the job on a Flink cluster of real processes. */
package dev.hookline.bench.job;
