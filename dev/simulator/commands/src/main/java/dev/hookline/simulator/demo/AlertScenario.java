package dev.hookline.simulator.demo;

import dev.hookline.simulator.organisation.Webhook;
import java.util.List;

/**
 * Webhooks of GitHub that make a shipped rule send one alert.
 *
 * @param cause what GitHub does, such as "reports a failed deployment"
 * @param text a part of the alert's text that no other alert has
 */
public record AlertScenario(String cause, String text, List<Webhook> webhooks) {}
