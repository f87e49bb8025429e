package dev.hookline.facts.shipping;

import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some weeks of a team's work, and what really happened in them.
 *
 * @param catalog YAML; empty if the defaults fit
 * @param webhooks GitHub's, oldest first
 * @param changes every merged pull request and direct commit
 * @param rollouts the deployments that count, oldest first
 */
public record Shipped(
    String catalog, List<Webhook> webhooks, List<Change> changes, List<Rollout> rollouts) {

  /**
   * The expected result for a change.
   *
   * @param sha the commit that its merge or push made
   * @param deployedAt when it first reached production; null if it did not
   * @param counted whether it is new work that reached production
   */
  public record Change(String sha, String title, @Nullable Instant deployedAt, boolean counted) {}

  /**
   * A version going live, in however many regions.
   *
   * @param succeededAt its success in the first region
   * @param failed whether the team had to roll it back or revert a part of it
   */
  public record Rollout(Instant succeededAt, boolean failed) {}
}
