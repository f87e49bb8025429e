/**
 * Verifies, identifies and normalizes the webhooks of each provider. The gateway and the job both
 * use this package. Every result depends only on the request. For what an event adds to the hourly
 * activity per person, see docs/reference/events.md#hourly-activity-per-person.
 */
@NullMarked
package dev.hookline.provider;

import org.jspecify.annotations.NullMarked;
