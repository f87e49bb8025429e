package dev.hookline.facts.failure;

import dev.hookline.facts.catalog.Patterns;
import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.ChangeRegistry;
import dev.hookline.facts.deployment.DeploymentLink;
import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.model.PullRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds hotfixes, which are merged pull requests whose label, branch or title matches the catalog's
 * {@code hotfixes}.
 *
 * <p>Teams often merge a hotfix twice: into the live branch, and back into the development branch.
 * The release that later ships the second pull request repairs nothing, so only the first counts.
 */
public final class HotfixFinder {

  /**
   * The maximum time between a hotfix and its merge into a second branch. Teams reuse branch names
   * and titles such as "hotfix", so after this time a pull request is the same fix only if it has
   * the same head commit.
   */
  private static final Duration MAX_MERGE_BACK_DELAY = Duration.ofDays(7);

  private final ChangeRegistry changes;
  private final Supplier<List<Change>> hotfixes;

  public HotfixFinder(ChangeRegistry changes, Patterns patterns) {
    this.changes = changes;
    this.hotfixes = changes.all().filter(change -> isHotfix(change, patterns)).sorted(Change.ORDER);
  }

  /** Returns the rollouts of a service that ship a hotfix for the first time. */
  Set<Rollout> firstShippedBy(Map<Change, DeploymentLink> links) {
    List<Change> shipped =
        hotfixes.get().stream()
            .filter(hotfix -> links.containsKey(hotfix) && !links.get(hotfix).isOld())
            .sorted(
                Comparator.comparing((Change hotfix) -> links.get(hotfix).at())
                    .thenComparing(Change::mergedAt))
            .toList();
    // Maps a branch, head commit or title to the pull requests of the latest hotfix that used it.
    Map<String, List<Change>> mergesByName = new HashMap<>();
    Set<Rollout> rollouts = new HashSet<>();
    for (Change hotfix : shipped) {
      List<String> names = namesOf(hotfix);
      List<Change> merges =
          names.stream()
              .map(mergesByName::get)
              .filter(earlier -> earlier != null && mergesBack(hotfix, earlier))
              .findFirst()
              .orElseGet(ArrayList::new);
      if (merges.isEmpty() && bringsNewWork(hotfix, links)) {
        rollouts.add(links.get(hotfix).rollout());
      }
      merges.add(hotfix);
      names.forEach(name -> mergesByName.put(name, merges));
    }
    return rollouts;
  }

  /**
   * Returns whether a pull request only merges an earlier hotfix into another branch that does not
   * have it yet.
   */
  private static boolean mergesBack(Change hotfix, List<Change> earlierMerges) {
    if (earlierMerges.stream().anyMatch(merge -> merge.base().equals(hotfix.base()))) {
      return false;
    }
    Change earlier = earlierMerges.get(0);
    Duration gap = Duration.between(earlier.mergedAt(), hotfix.mergedAt()).abs();
    return gap.compareTo(MAX_MERGE_BACK_DELAY) <= 0
        || latestOf(hotfix).headSha().equals(latestOf(earlier).headSha());
  }

  private static PullRequest latestOf(Change hotfix) {
    return Objects.requireNonNull(hotfix.request()).latest();
  }

  /**
   * Returns whether a hotfix ships anything that was not live before. A promotion or a backport
   * only carries other changes to another branch, and those changes may already be live.
   */
  private boolean bringsNewWork(Change hotfix, Map<Change, DeploymentLink> links) {
    Rollout rollout = links.get(hotfix).rollout();
    if (hotfix.isPromotion()) {
      return rollout.first().code().sha().equals(hotfix.sha()) && !rollout.changes().isEmpty();
    }
    return changes.whyNot(hotfix) == null
        || changes.originalsOf(hotfix).stream()
            .map(links::get)
            .anyMatch(link -> link != null && link.rollout().equals(rollout));
  }

  private static boolean isHotfix(Change change, Patterns patterns) {
    PullRequestHistory request = change.request();
    if (request == null) {
      return false;
    }
    PullRequest latest = request.latest();
    List<String> names = Patterns.namesOfLabels(latest.labels());
    names.addAll(List.of(latest.headRef(), latest.title()));
    return patterns.matchesAny(names);
  }

  /**
   * Returns the head branch, head commit and title of a hotfix. Two pull requests can be the same
   * hotfix only if they share at least one of these.
   */
  private static List<String> namesOf(Change hotfix) {
    PullRequest latest = latestOf(hotfix);
    return Stream.of(latest.headRef(), latest.headSha(), latest.title())
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
