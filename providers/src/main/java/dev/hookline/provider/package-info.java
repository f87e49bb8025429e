/**
 * From a webhook request to the columns of {@code normalized_events}: what each provider signs,
 * what identifies its events and what its payloads mean. The gateway and the job both use it.
 * Everything here is a pure function of the request; docs/hourly-metrics.md defines the numbers.
 */
package dev.hookline.provider;
