/**
 * Tests the delivery metrics in {@code hookline chaos}, by killing the worker and verifying the
 * stored facts.
 */
@NullMarked
package dev.hookline.metrics.trials.chaos;

import org.jspecify.annotations.NullMarked;
