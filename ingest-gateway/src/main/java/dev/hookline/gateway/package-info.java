/**
 * Accepts webhooks and responds with 2xx after Kafka or the outbox has stored them. {@link
 * dev.hookline.gateway.Gateway} assembles the components, and {@link
 * dev.hookline.gateway.GatewayConfig} describes the settings.
 */
@NullMarked
package dev.hookline.gateway;

import org.jspecify.annotations.NullMarked;
