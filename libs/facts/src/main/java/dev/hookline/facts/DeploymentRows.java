package dev.hookline.facts;

import dev.hookline.facts.deployment.Deployment;
import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.failure.Corrections;
import dev.hookline.facts.failure.Outcome;
import dev.hookline.facts.failure.Outcomes;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.RepositoryRef;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes the rows of one service's deployments. */
final class DeploymentRows {
  private static final Set<String> FINAL_STATES =
      Set.of("failure", "error", "cancelled", "timed_out", "skipped");

  private final String org;
  private final People people;
  private final Rollouts rollouts;
  private final Outcomes outcomes;
  private final Corrections corrections;
  private final Map<Rollout, List<String>> teams = new HashMap<>();

  DeploymentRows(
      String org, People people, Rollouts rollouts, Outcomes outcomes, Corrections corrections) {
    this.org = org;
    this.people = people;
    this.rollouts = rollouts;
    this.outcomes = outcomes;
    this.corrections = corrections;
  }

  void addTo(Consumer<Fact> rows) {
    for (Rollouts.Success success : rollouts.successes()) {
      rows.accept(row(success.deployment(), success.key(), success.rollout()));
    }
    for (Deployment deployment : rollouts.service().deployments()) {
      if (!deployment.isLive()) {
        rows.accept(row(deployment, rollouts.service().keyOf(deployment), /* rollout= */ null));
      }
    }
  }

  private DeploymentFact row(Deployment deployment, String key, @Nullable Rollout rollout) {
    RepositoryObjects repository = rollouts.service().changes().history().repository();
    String whyNot = whyNot(deployment, rollout);
    return new DeploymentFact(
        org,
        new RepositoryRef(deployment.source(), repository.id(), repository.name()),
        rollouts.service().name(),
        deployment.id(),
        new DeploymentFact.Ids(deployment.method(), key, deployment.entityId(), deployment.url()),
        new DeploymentFact.Target(
            deployment.environment(),
            deployment.isProduction(),
            deployment.production().decidedBy().label()),
        deployment.code().sha().isEmpty() ? null : deployment.code().sha(),
        deployment.code().isGuess(),
        status(deployment),
        rollout == null ? DeploymentFact.InRollout.NONE : inRollout(rollout),
        stability(rollout),
        whyNot == null,
        whyNot,
        corrections.reasonFor(rollouts.service(), deployment, rollout));
  }

  private static DeploymentFact.Status status(Deployment deployment) {
    Deployment.Progress progress = deployment.progress();
    return new DeploymentFact.Status(
        progress.state().isEmpty() ? null : progress.state(),
        deployment.createdAt(),
        progress.successes().isEmpty() ? null : deployment.liveAt(),
        progress.failures().isEmpty() ? null : Collections.max(progress.failures()));
  }

  private DeploymentFact.InRollout inRollout(Rollout rollout) {
    return new DeploymentFact.InRollout(
        rollout.first().id(),
        teams.computeIfAbsent(rollout, this::teamsOf),
        rollout.changes().size(),
        rollout.isRollback());
  }

  private DeploymentFact.Stability stability(@Nullable Rollout rollout) {
    Outcome outcome = rollout == null ? Outcome.NONE : outcomes.of(rollout);
    Instant recoveredAt = outcome.recoveredAt();
    Long recoverySeconds =
        rollout == null || recoveredAt == null
            ? null
            : recoveredAt.getEpochSecond() - rollout.at().getEpochSecond();
    return new DeploymentFact.Stability(
        outcome.failure() != null,
        outcome.failure(),
        recoveredAt,
        recoverySeconds,
        outcome.incidents(),
        outcome.isRework());
  }

  private List<String> teamsOf(Rollout rollout) {
    SortedSet<String> names = new TreeSet<>();
    rollout.changes().forEach(change -> names.addAll(Author.of(change, people).teams()));
    return List.copyOf(names);
  }

  private static @Nullable String whyNot(Deployment deployment, @Nullable Rollout rollout) {
    if (rollout != null) {
      return rollout.first().equals(deployment) ? null : "same rollout";
    }
    if (!deployment.isProduction()) {
      return deployment.production().whyNot();
    }
    return FINAL_STATES.contains(deployment.progress().state())
        ? "never succeeded"
        : "not successful yet";
  }
}
