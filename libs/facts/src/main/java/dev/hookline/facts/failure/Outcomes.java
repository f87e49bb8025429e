package dev.hookline.facts.failure;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.DeploymentLink;
import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.deployment.Rollouts;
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
import org.jspecify.annotations.Nullable;

/** Judges the rollouts of one service: failure, recovery and rework. */
public final class Outcomes {
  private static final Instant NEVER = Instant.MAX;

  private final Blame blame;
  private final NavigableSet<Instant> successes = new TreeSet<>();
  private final Map<Rollout, Instant> revertedAt = new HashMap<>();
  private final Set<Rollout> rework = new HashSet<>();

  /**
   * Judges after all incidents were attached.
   *
   * @param window the longest time from a rollout to a revert that fails it
   */
  public Outcomes(
      Rollouts rollouts,
      Map<Change, DeploymentLink> links,
      List<Revert> reverts,
      Blame blame,
      Duration window) {
    this.blame = blame;
    rollouts.successes().forEach(one -> successes.addAll(one.deployment().progress().successes()));
    for (Revert revert : reverts) {
      DeploymentLink bad = links.get(revert.original());
      DeploymentLink fix = links.get(revert.change());
      if (bad != null && fix != null && bad.rollout().at().isBefore(fix.rollout().at())) {
        rework.add(fix.rollout());
        if (!bad.rollout().at().plus(window).isBefore(fix.rollout().at())) {
          revertedAt.merge(bad.rollout(), fix.rollout().at(), Timeline::min);
        }
      }
    }
    markRepairs(rollouts.all());
  }

  /** Returns the outcome of one of the rollouts. */
  public Outcome of(Rollout rollout) {
    Instant recoveredAt = recoveredAt(rollout);
    return new Outcome(
        failureOf(rollout),
        recoveredAt.equals(NEVER) ? null : Timeline.max(recoveredAt, rollout.at()),
        blame.outagesOf(rollout).size(),
        rollout.isRollback() || rework.contains(rollout));
  }

  private @Nullable String failureOf(Rollout rollout) {
    if (!blame.outagesOf(rollout).isEmpty()) {
      return "incident";
    }
    if (!rollout.rolledBackAt().equals(NEVER)) {
      return "rolled back";
    }
    if (revertedAt.containsKey(rollout)) {
      return "reverted";
    }
    return rollout.failedAt().equals(NEVER) ? null : "failure status";
  }

  /**
   * The first of: the rollback, the revert, and the end of all incidents or else the next success.
   */
  private Instant recoveredAt(Rollout rollout) {
    Instant resolvedAt =
        blame.outagesOf(rollout).stream()
            .map(candidate -> Objects.requireNonNullElse(candidate.resolvedAt(), NEVER))
            .max(Comparator.naturalOrder())
            .orElseGet(
                () -> Objects.requireNonNullElse(successes.higher(rollout.failedAt()), NEVER));
    return Timeline.min(
        resolvedAt, Timeline.min(rollout.rolledBackAt(), revertedAt.getOrDefault(rollout, NEVER)));
  }

  /** Marks the later rollouts from when a failure was noticed up to and including its recovery. */
  private void markRepairs(List<Rollout> rollouts) {
    int[] openFailures = new int[rollouts.size() + 1];
    int open = 0;
    for (int i = 0; i < rollouts.size(); i++) {
      Rollout rollout = rollouts.get(i);
      open += openFailures[i];
      if (open > 0) {
        rework.add(rollout);
      }
      Instant noticedAt =
          blame.outagesOf(rollout).stream()
              .map(IncidentCandidate::openedAt)
              .reduce(rollout.failedAt(), Timeline::min);
      int from = Math.max(i + 1, Timeline.countBefore(rollouts, Rollout::at, noticedAt));
      int until = Timeline.countUntil(rollouts, Rollout::at, recoveredAt(rollout));
      if (from < until) {
        openFailures[from]++;
        openFailures[until]--;
      }
    }
  }
}
