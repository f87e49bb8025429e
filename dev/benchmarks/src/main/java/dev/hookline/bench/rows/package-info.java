/** Generates the events and blocks that the benchmarks insert. */
package dev.hookline.bench.rows;
