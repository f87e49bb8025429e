/** The background tasks of the delivery metrics: facts, findings and imports. */
@NullMarked
package dev.hookline.metrics.worker;

import org.jspecify.annotations.NullMarked;
