/** The delivery metrics' fault and check in {@code hookline chaos}. */
@NullMarked
package dev.hookline.metrics.trials.chaos;

import org.jspecify.annotations.NullMarked;
