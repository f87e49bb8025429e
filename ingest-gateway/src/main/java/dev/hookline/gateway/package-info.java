/**
 * Accepts webhooks and answers 2xx after Kafka, or the outbox, has confirmed them. {@link
 * dev.hookline.gateway.Gateway} assembles the parts, {@link dev.hookline.gateway.GatewayConfig}
 * describes the settings.
 */
package dev.hookline.gateway;
