package dev.hookline.facts.failure;

import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.deployment.Service;

/**
 * The rollout that is blamed for an incident.
 *
 * @param linkMethod how the rollout was found, as shown in {@code v_incidents.link_method}
 */
record Cause(Service service, Rollout rollout, String linkMethod) {
  static final String BY_CORRECTION = "correction";
  static final String BY_NAME = "named";
  static final String BY_TIME = "time";
}
