/** The commands of the delivery metrics. {@link MetricsCliPlugin} lists them. */
@NullMarked
package dev.hookline.metrics.cli;

import org.jspecify.annotations.NullMarked;
