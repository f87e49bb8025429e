package dev.hookline.standalone.demo;

import dev.hookline.simulator.organisation.Webhook;
import java.util.List;

/**
 * The GitHub webhooks with which {@code demo alerts} triggers exactly one alert from a shipped
 * rule.
 *
 * @param cause completes the sentence "GitHub ...", such as "reports a failed deployment"
 * @param text a part of the alert's text that distinguishes it from all other alerts
 */
public record AlertScenario(String cause, String text, List<Webhook> webhooks) {}
