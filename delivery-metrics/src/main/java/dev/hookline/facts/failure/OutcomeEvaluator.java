package dev.hookline.facts.failure;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.DeploymentLink;
import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.deployment.RolloutHistory;
import dev.hookline.facts.graph.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines which rollouts of one service failed, when they recovered, and which are rework. */
public final class OutcomeEvaluator {
  private static final Instant NEVER = Instant.MAX;

  private final RolloutHistory rollouts;
  private final IncidentAttributor blame;
  private final CorrectionLookup corrections;
  private final NavigableSet<Instant> successes = new TreeSet<>();
  private final Map<Rollout, Instant> revertedAt = new HashMap<>();
  private final Map<Rollout, Instant> hotfixedAt = new HashMap<>();
  private final Set<Rollout> rework = new HashSet<>();
  private final Set<Rollout> failed = new HashSet<>();

  /**
   * Evaluates the rollouts. All incidents must already have been passed to {@link
   * IncidentAttributor#attach}.
   *
   * @param window how long after a rollout a revert or hotfix still marks it as failed
   */
  public OutcomeEvaluator(
      RolloutHistory rollouts,
      List<Revert> reverts,
      HotfixFinder hotfixes,
      IncidentAttributor blame,
      CorrectionLookup corrections,
      Duration window) {
    this.blame = blame;
    this.corrections = corrections;
    this.rollouts = rollouts;
    addReverts(reverts, rollouts.links(), window);
    addHotfixes(rollouts.all(), hotfixes.firstShippedBy(rollouts.links()), window);
    addRolloutsDuringFailures(rollouts.all());
  }

  public Set<Rollout> failed() {
    return failed;
  }

  public Outcome of(Rollout rollout) {
    String failure = failureOf(rollout);
    Instant recoveredAt =
        failure == null ? NEVER : recoveredAt(rollout, IncidentCandidate::resolvedAt);
    return new Outcome(
        failure,
        rollout.rolledBackAt().equals(NEVER) ? null : rollout.rolledBackAt(),
        recoveredAt.equals(NEVER) ? null : Timeline.max(recoveredAt, rollout.at()),
        blame.countOf(rollout),
        rollout.isRollback() || rework.contains(rollout));
  }

  private void addReverts(
      List<Revert> reverts, Map<Change, DeploymentLink> links, Duration window) {
    Set<Change> revertingChanges = new HashSet<>();
    for (Revert revert : reverts) {
      // Reverting a revert reapplies the original change, and does not mean that the first revert
      // failed.
      if (revertingChanges.contains(revert.original())) {
        continue;
      }
      // A pull request may revert one of its own commits.
      if (!revert.change().equals(revert.original())) {
        revertingChanges.add(revert.change());
      }
      DeploymentLink original = links.get(revert.original());
      DeploymentLink repair = links.get(revert.change());
      if (original != null
          && repair != null
          && original.rollout().at().isBefore(repair.rollout().at())) {
        rework.add(repair.rollout());
        if (isWithin(window, original.rollout(), repair.rollout())) {
          revertedAt.merge(original.rollout(), repair.rollout().at(), Timeline::min);
        }
      }
    }
  }

  /**
   * Marks each rollout that ships a hotfix as rework. The preceding rollout is marked as failed if
   * the hotfix followed it within {@code window}. If the preceding rollout is a rollback, it is not
   * marked, because the hotfix repairs the rollout that was rolled back.
   */
  private void addHotfixes(List<Rollout> rollouts, Set<Rollout> withHotfix, Duration window) {
    rework.addAll(withHotfix);
    for (int i = 1; i < rollouts.size(); i++) {
      Rollout previous = rollouts.get(i - 1);
      Rollout rollout = rollouts.get(i);
      if (withHotfix.contains(rollout)
          && !previous.isRollback()
          && isWithin(window, previous, rollout)) {
        hotfixedAt.put(previous, rollout.at());
      }
    }
  }

  private static boolean isWithin(Duration window, Rollout failed, Rollout repair) {
    return !failed.at().plus(window).isBefore(repair.at());
  }

  /**
   * Collects the failed rollouts, and marks as rework the rollouts that happened between the
   * detection of a failure and the recovery from it.
   */
  private void addRolloutsDuringFailures(List<Rollout> rollouts) {
    int[] openFailuresDelta = new int[rollouts.size() + 1];
    int openFailures = 0;
    for (int i = 0; i < rollouts.size(); i++) {
      Rollout rollout = rollouts.get(i);
      openFailures += openFailuresDelta[i];
      if (openFailures > 0) {
        rework.add(rollout);
      }
      if (failureOf(rollout) != null) {
        failed.add(rollout);
        int from = Math.max(i + 1, Timeline.countBefore(rollouts, Rollout::at, noticedAt(rollout)));
        Instant end = recoveredAt(rollout, IncidentCandidate::reworkUntil);
        int until = Timeline.countUntil(rollouts, Rollout::at, end);
        if (from < until) {
          openFailuresDelta[from]++;
          openFailuresDelta[until]--;
        }
      }
    }
  }

  private @Nullable String failureOf(Rollout rollout) {
    if (corrections.clearing(rollout) != null) {
      return null;
    }
    if (!blame.incidentsOf(rollout).isEmpty()) {
      return "incident";
    }
    if (!rollout.rolledBackAt().equals(NEVER)) {
      return "rolled back";
    }
    if (revertedAt.containsKey(rollout)) {
      return "reverted";
    }
    if (!rollout.failedAt().equals(NEVER)) {
      return "failure status";
    }
    if (hotfixedAt.containsKey(rollout)) {
      return "hotfix";
    }
    return corrections.fails(rollout) ? "correction" : null;
  }

  /**
   * Returns when a rollout's failure was noticed, which is the time of its first incident or
   * failure status; {@code NEVER} if it has neither.
   */
  private Instant noticedAt(Rollout rollout) {
    return blame.incidentsOf(rollout).stream()
        .map(IncidentCandidate::openedAt)
        .reduce(rollout.failedAt(), Timeline::min);
  }

  /**
   * Returns when a failed rollout recovered, which is the earliest of its rollback, its revert, its
   * hotfix and {@link #resolvedAt}; {@code NEVER} if it has not recovered.
   */
  private Instant recoveredAt(Rollout rollout, Function<IncidentCandidate, Instant> endOf) {
    return Stream.of(
            rollout.rolledBackAt(),
            revertedAt.getOrDefault(rollout, NEVER),
            hotfixedAt.getOrDefault(rollout, NEVER))
        .reduce(resolvedAt(rollout, endOf), Timeline::min);
  }

  /**
   * Returns when the last of a rollout's incidents ended. Without incidents, returns when the
   * service first deployed successfully after the rollout's failure status. Returns {@code NEVER}
   * if that has not happened yet.
   */
  private Instant resolvedAt(Rollout rollout, Function<IncidentCandidate, Instant> endOf) {
    return blame.incidentsOf(rollout).stream()
        .map(incident -> Objects.requireNonNullElse(endOf.apply(incident), NEVER))
        .max(Comparator.naturalOrder())
        .orElseGet(() -> successAfter(rollout.failedAt()));
  }

  private Instant successAfter(Instant failedAt) {
    if (successes.isEmpty() && !failedAt.equals(NEVER)) {
      rollouts
          .successes()
          .forEach(success -> successes.addAll(success.deployment().progress().successes()));
    }
    return Objects.requireNonNullElse(successes.higher(failedAt), NEVER);
  }
}
