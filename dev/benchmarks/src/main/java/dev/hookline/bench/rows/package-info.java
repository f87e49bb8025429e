/** Generates the events and blocks that the benchmarks insert. */
@NullMarked
package dev.hookline.bench.rows;

import org.jspecify.annotations.NullMarked;
