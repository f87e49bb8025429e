/** Generates seeded deliveries together with their expected results. */
@NullMarked
package dev.hookline.chaos.workload;

import org.jspecify.annotations.NullMarked;
