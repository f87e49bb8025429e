/** What the gateway reports to Prometheus and to {@code hookline status}. */
@NullMarked
package dev.hookline.gateway.metrics;

import org.jspecify.annotations.NullMarked;
