package dev.hookline.facts.graph;

import dev.hookline.model.Commit;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A pull request with its earlier states.
 *
 * @param states its states, oldest first
 * @param mergedAt when it was merged, also by a bot's push; null if it was not
 * @param sha its merge commit; empty if there is none or it is unknown
 * @param isShaGuessed whether only the time of a push tells that merge commit
 */
public record PullRequestHistory(
    PullRequest latest,
    List<PullRequestChange> states,
    @Nullable Instant mergedAt,
    String sha,
    boolean isShaGuessed) {

  private static final Comparator<PullRequestChange> STATE_ORDER =
      Comparator.comparing(PullRequestChange::at)
          .thenComparing(state -> !state.action().equals("opened"))
          .thenComparing(state -> state.state().equals("merged"))
          .thenComparing(state -> !state.state().equals("open"))
          .thenComparing(PullRequestChange::draft)
          .thenComparing(PullRequestChange::headSha)
          .thenComparing(state -> state.origin().eventId())
          .thenComparing(PullRequestChange::action);

  /** Returns whether its branch is in another repository. */
  public boolean isFromFork() {
    return latest.headRepoId() != latest.repoId();
  }

  /** Returns the branch whose pushes have its commits. */
  public String branch() {
    return isFromFork() ? forkBranch(latest.number()) : latest.headRef();
  }

  /** Returns the branch under which an import reports the commits from a fork. */
  public static String forkBranch(long number) {
    return "pull/" + number + "/head";
  }

  /** Returns when it was merged or closed; {@link Instant#MAX} while it is open. */
  public Instant end() {
    if (mergedAt != null) {
      return mergedAt;
    }
    Instant closedAt = latest.closedAt();
    return closedAt == null || latest.state().equals("open") ? Instant.MAX : closedAt;
  }

  PullRequestHistory withSha(String mergeCommit, boolean isGuessed) {
    return new PullRequestHistory(latest, states, mergedAt, mergeCommit, isGuessed);
  }

  /** Returns the pull requests of a repository by number. */
  static List<PullRequestHistory> allOf(RepositoryObjects objects, PushLog log) {
    Map<Long, List<PullRequestChange>> states =
        objects
            .all(PullRequestChange.class)
            .sorted(STATE_ORDER)
            .collect(Collectors.groupingBy(PullRequestChange::number));
    Map<List<String>, Commit> landed = landedByBots(log);
    List<PullRequestHistory> requests = new ArrayList<>();
    for (PullRequest request : objects.all(PullRequest.class).toList()) {
      List<PullRequestChange> ownStates =
          List.copyOf(states.getOrDefault(request.number(), List.of()));
      Commit commit = landed.get(List.of(request.baseRef(), Long.toString(request.number())));
      requests.add(
          commit != null && request.state().equals("closed")
              ? new PullRequestHistory(request, ownStates, commit.pushedAt(), commit.sha(), false)
              : new PullRequestHistory(
                  request, ownStates, request.mergedAt(), request.mergeCommitSha(), false));
    }
    requests.sort(
        Comparator.comparingLong((PullRequestHistory request) -> request.latest().number())
            .thenComparingLong(request -> request.latest().id()));
    return requests;
  }

  /** Returns the first commit that a bot pushed, by branch and the number that ends its subject. */
  private static Map<List<String>, Commit> landedByBots(PushLog log) {
    Map<List<String>, Commit> landed = new HashMap<>();
    for (BranchPush push : log.pushes()) {
      for (Commit commit : push.commits()) {
        List<String> numbers = commit.mentions().pullRequestNumbers();
        String number = numbers.isEmpty() ? "" : numbers.get(numbers.size() - 1);
        if (push.byBot() && commit.subject().strip().endsWith("(#" + number + ")")) {
          landed.putIfAbsent(List.of(push.branch(), number), commit);
        }
      }
    }
    return landed;
  }
}
