package dev.hookline.facts;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.deployment.Deployment;
import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.deployment.RolloutHistory;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.failure.CorrectionLookup;
import dev.hookline.facts.failure.Outcome;
import dev.hookline.facts.failure.OutcomeEvaluator;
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

/** Builds and publishes the fact rows for the deployments of one repository. */
final class DeploymentRows {
  private static final Set<String> FINAL_STATES =
      Set.of("failure", "error", "cancelled", "timed_out", "skipped");

  /**
   * The input from which a deployment's row is built, apart from the authors' teams. Inputs are
   * cheap to create and compare, so an update compares them to find the rows that have changed.
   *
   * @param first the first successful deployment of the rollout; null if the deployment is not part
   *     of a rollout
   * @param changes the changes that the rollout shipped
   * @param correction the reason given by the catalog correction that applies to the deployment, or
   *     null
   */
  private record RowInput(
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

  /**
   * One list of published deployment rows. Each service has two: one for its successful production
   * deployments, and one for the rest. Updates mostly change the end of a list.
   */
  private final class Series {
    final Input<RowInput> known = new Input<>(repository.flow());
    final Runnable publisher = known.relation().publish(DeploymentRows.this::of, sink::add);
    final List<RowInput> next = new ArrayList<>();

    void publish() {
      known.replaceAll(next);
      next.clear();
      publisher.run();
    }
  }

  private final String org;
  private final OrganisationDirectory names;
  private final RepositoryObjects repository;
  private final FactSink sink;
  private final Map<String, Series> successesByService = new TreeMap<>();
  private final Map<String, Series> othersByService = new TreeMap<>();

  DeploymentRows(
      String org, OrganisationDirectory names, RepositoryObjects repository, FactSink sink) {
    this.org = org;
    this.names = names;
    this.repository = repository;
    this.sink = sink;
  }

  /** Replaces the published deployments with those passed to {@link #add} since the last call. */
  void publish() {
    // The order matters: when a deployment has just succeeded, its old row must be retracted first
    // so that the new row can reuse the id.
    othersByService.values().forEach(Series::publish);
    successesByService.values().forEach(Series::publish);
  }

  /** Queues all deployments of a service for the next call of {@link #publish}. */
  void add(RolloutHistory rollouts, OutcomeEvaluator outcomes, CorrectionLookup corrections) {
    Service service = rollouts.service();
    List<RowInput> others = nextOf(service, othersByService);
    List<RowInput> successes = nextOf(service, successesByService);
    for (RolloutHistory.Success success : rollouts.successes()) {
      Rollout rollout = success.rollout();
      successes.add(
          new RowInput(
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
            new RowInput(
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

  private List<RowInput> nextOf(Service service, Map<String, Series> byService) {
    return byService.computeIfAbsent(service.name(), unused -> new Series()).next;
  }

  private List<Fact> of(RowInput input) {
    Deployment deployment = input.deployment();
    String key = Service.keyOf(repository.id(), input.service(), deployment);
    String whyNot = whyNot(deployment, input.first());
    return List.of(
        new DeploymentFact(
            org,
            new RepositoryRef(deployment.source(), repository.id(), repository.name()),
            input.service(),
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
            deployment.code().isChangeGuessed(),
            status(deployment),
            inRollout(input),
            stability(input.outcome(), input.first()),
            whyNot == null,
            whyNot,
            input.correction()));
  }

  private static DeploymentFact.Status status(Deployment deployment) {
    Deployment.Progress progress = deployment.progress();
    return new DeploymentFact.Status(
        progress.state().isEmpty() ? null : progress.state(),
        deployment.createdAt(),
        progress.successes().isEmpty() ? null : deployment.liveAt(),
        progress.failures().isEmpty() ? null : Collections.max(progress.failures()));
  }

  private DeploymentFact.InRollout inRollout(RowInput input) {
    if (input.first() == null) {
      return new DeploymentFact.InRollout(null, teamsOf(input), 0, false);
    }
    return new DeploymentFact.InRollout(
        input.first().id(), teamsOf(input), input.changes().size(), input.isRollback());
  }

  /**
   * Returns the team that a deployment counts for, as a list with at most one entry. This is the
   * service's team, or else the team that authored most of the rollout's changes. Ties are broken
   * alphabetically.
   */
  private List<String> teamsOf(RowInput input) {
    if (!input.serviceTeam().isEmpty()) {
      return List.of(input.serviceTeam());
    }
    Map<String, Integer> changesByTeam = new TreeMap<>();
    for (Change change : input.changes()) {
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
