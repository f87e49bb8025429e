/** Benchmarks the job on a Flink cluster of real processes. */
@NullMarked
package dev.hookline.bench.job;

import org.jspecify.annotations.NullMarked;
