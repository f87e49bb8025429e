/** Generates deliveries from a random seed, together with what Hookline must store for each. */
@NullMarked
package dev.hookline.chaos.workload;

import org.jspecify.annotations.NullMarked;
