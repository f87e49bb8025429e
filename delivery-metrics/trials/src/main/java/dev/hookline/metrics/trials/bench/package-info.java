/** Benchmarks the facts and the panels on the history of a large organisation. */
@NullMarked
package dev.hookline.metrics.trials.bench;

import org.jspecify.annotations.NullMarked;
