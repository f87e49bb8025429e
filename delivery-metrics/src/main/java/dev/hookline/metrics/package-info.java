/** Connects the delivery metrics to the pipeline. Start at {@link MetricsApplication}. */
@NullMarked
package dev.hookline.metrics;

import org.jspecify.annotations.NullMarked;
