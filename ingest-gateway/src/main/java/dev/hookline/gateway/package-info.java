/**
 * Accepts webhooks and responds with 2xx after Kafka or the outbox has stored them. {@link
 * dev.hookline.gateway.Gateway} assembles the components, and {@link
 * dev.hookline.gateway.GatewayConfig} describes the settings. {@link
 * dev.hookline.gateway.http.WebhookHandler#handle} shows the way of a delivery through the other
 * packages.
 */
@NullMarked
package dev.hookline.gateway;

import org.jspecify.annotations.NullMarked;
