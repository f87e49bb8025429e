/**
 * Verifies, identifies and normalizes the webhooks of each provider. The gateway and the job both
 * use this package. Every result depends only on the request.
 * docs/reference/events.md#hourly-activity-per-person defines the metrics.
 */
@NullMarked
package dev.hookline.provider;

import org.jspecify.annotations.NullMarked;
