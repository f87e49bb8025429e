package dev.hookline.facts;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.deployment.Deployment;
import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.failure.Corrections;
import dev.hookline.facts.failure.Outcome;
import dev.hookline.facts.failure.Outcomes;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.facts.incremental.Input;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.FactSink;
import dev.hookline.facts.row.RepositoryRef;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Makes the rows of one repository's deployments. */
final class DeploymentRows {
  private static final Set<String> FINAL_STATES =
      Set.of("failure", "error", "cancelled", "timed_out", "skipped");

  /**
   * All that a deployment's row is made of, apart from people. It is cheap to build and to compare.
   *
   * @param first the first success of its rollout; null if it is in no rollout
   * @param changes the changes of its rollout
   * @param correction the reason of the correction that applies to it, or null
   */
  private record Judged(
      String service,
      String serviceTeam,
      Deployment deployment,
      @Nullable Deployment first,
      List<Change> changes,
      boolean isRollback,
      Outcome outcome,
      @Nullable String correction) {

    @Override
    public int hashCode() {
      return 31 * service.hashCode() + deployment.id().hashCode();
    }
  }

  /** The successes, or the other deployments, of a service. They mostly change at their end. */
  private final class Series {
    final Input<Judged> known = new Input<>(repository.flow());
    final Runnable publisher = known.relation().publish(DeploymentRows.this::of, sink::add);
    final List<Judged> next = new ArrayList<>();

    void publish() {
      known.replaceAll(next);
      next.clear();
      publisher.run();
    }
  }

  private final String org;
  private final Names names;
  private final RepositoryObjects repository;
  private final FactSink sink;
  private final Map<String, Series> successesByService = new TreeMap<>();
  private final Map<String, Series> othersByService = new TreeMap<>();

  DeploymentRows(String org, Names names, RepositoryObjects repository, FactSink sink) {
    this.org = org;
    this.names = names;
    this.repository = repository;
    this.sink = sink;
  }

  /** Publishes the deployments that were added since the last call, and retracts all others. */
  void publish() {
    // A deployment that has just succeeded must retract its old row first, to reuse the row's id.
    othersByService.values().forEach(Series::publish);
    successesByService.values().forEach(Series::publish);
  }

  /** Adds the deployments of a service. */
  void add(Rollouts rollouts, Outcomes outcomes, Corrections corrections) {
    Service service = rollouts.service();
    List<Judged> others = nextOf(service, othersByService);
    List<Judged> successes = nextOf(service, successesByService);
    for (Rollouts.Success success : rollouts.successes()) {
      Rollout rollout = success.rollout();
      successes.add(
          new Judged(
              service.name(),
              service.team(),
              success.deployment(),
              rollout.first(),
              rollout.changes(),
              rollout.isRollback(),
              outcomes.of(rollout),
              corrections.reasonFor(service, success.deployment(), rollout)));
    }
    for (Deployment deployment : service.deployments()) {
      if (!deployment.isLive()) {
        String correction = corrections.reasonFor(service, deployment, /* rollout= */ null);
        others.add(
            new Judged(
                service.name(),
                service.team(),
                deployment,
                null,
                List.of(),
                false,
                Outcome.NONE,
                correction));
      }
    }
  }

  private List<Judged> nextOf(Service service, Map<String, Series> byService) {
    return byService.computeIfAbsent(service.name(), unused -> new Series()).next;
  }

  private List<Fact> of(Judged judged) {
    Deployment deployment = judged.deployment();
    String key = Service.keyOf(repository.id(), judged.service(), deployment);
    String whyNot = whyNot(deployment, judged.first());
    return List.of(
        new DeploymentFact(
            org,
            new RepositoryRef(deployment.source(), repository.id(), repository.name()),
            judged.service(),
            deployment.id(),
            new DeploymentFact.Ids(
                deployment.method(), key, deployment.entityId(), deployment.url()),
            new DeploymentFact.Target(
                deployment.environment(),
                deployment.isProduction(),
                deployment.production().decidedBy().label()),
            deployment.code().sha().isEmpty() ? null : deployment.code().sha(),
            deployment.code().isGuess(),
            deployment.code().isRepositoryGuessed(),
            status(deployment),
            inRollout(judged),
            stability(judged.outcome(), judged.first()),
            whyNot == null,
            whyNot,
            judged.correction()));
  }

  private static DeploymentFact.Status status(Deployment deployment) {
    Deployment.Progress progress = deployment.progress();
    return new DeploymentFact.Status(
        progress.state().isEmpty() ? null : progress.state(),
        deployment.createdAt(),
        progress.successes().isEmpty() ? null : deployment.liveAt(),
        progress.failures().isEmpty() ? null : Collections.max(progress.failures()));
  }

  private DeploymentFact.InRollout inRollout(Judged judged) {
    if (judged.first() == null) {
      return new DeploymentFact.InRollout(null, teamsOf(judged), 0, false);
    }
    return new DeploymentFact.InRollout(
        judged.first().id(), teamsOf(judged), judged.changes().size(), judged.isRollback());
  }

  /**
   * Returns the one team that a deployment counts for, or none. That is the team of its service, or
   * else the team whose members made most of its changes. The first name wins a tie.
   */
  private List<String> teamsOf(Judged judged) {
    if (!judged.serviceTeam().isEmpty()) {
      return List.of(judged.serviceTeam());
    }
    Map<String, Integer> changesByTeam = new TreeMap<>();
    for (Change change : judged.changes()) {
      Author.of(change, names.people(), /* serviceTeam= */ "")
          .teams()
          .forEach(team -> changesByTeam.merge(team, 1, Integer::sum));
    }
    return changesByTeam.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .stream()
        .toList();
  }

  private static DeploymentFact.Stability stability(Outcome outcome, @Nullable Deployment first) {
    Instant recoveredAt = outcome.recoveredAt();
    Long recoverySeconds =
        first == null || recoveredAt == null
            ? null
            : recoveredAt.getEpochSecond() - first.liveAt().getEpochSecond();
    return new DeploymentFact.Stability(
        outcome.failure() != null,
        outcome.failure(),
        outcome.rolledBackAt(),
        recoveredAt,
        recoverySeconds,
        outcome.incidents(),
        outcome.isRework());
  }

  private static @Nullable String whyNot(Deployment deployment, @Nullable Deployment first) {
    if (first != null) {
      return first.equals(deployment) ? null : "same rollout";
    }
    if (!deployment.isProduction()) {
      return deployment.production().whyNot();
    }
    return FINAL_STATES.contains(deployment.progress().state())
        ? "never succeeded"
        : "not successful yet";
  }
}
