package dev.hookline.facts.graph;

import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Looks up the pull requests of a repository by commit or base branch. {@link #mergedInto} and
 * {@link #mergedAs} return them in the order of their merges.
 */
public final class PullRequestIndex {
  static final Comparator<PullRequestChange> STATE_ORDER =
      Comparator.comparing(PullRequestChange::at)
          .thenComparingLong(PullRequestChange::number)
          .thenComparing(state -> !state.action().equals("opened"))
          .thenComparing(state -> state.state().equals("merged"))
          .thenComparing(state -> !state.state().equals("open"))
          .thenComparing(PullRequestChange::draft)
          .thenComparing(PullRequestChange::headSha)
          .thenComparing(state -> state.origin().eventId())
          .thenComparing(PullRequestChange::action);

  private final Index<Long, PullRequestChange> states;
  private final Relation<PullRequestHistory> all;
  private final Supplier<List<PullRequestHistory>> byNumber;
  private final Index<String, PullRequestHistory> byCommit;
  private final Index<String, PullRequestHistory> mergedByBase;
  private final Index<String, PullRequestHistory> mergedByCommit;

  PullRequestIndex(RepositoryObjects objects, PushLog log) {
    states =
        objects.relation(PullRequestChange.class).index(PullRequestChange::number, STATE_ORDER);
    Relation<PullRequest> reported = objects.relation(PullRequest.class);
    PushedMerges merges = new PushedMerges(reported, log);
    all =
        RebasedMerges.resolve(
            reported.derive(request -> List.of(merges.resolve(historyOf(request)))), log);
    byNumber = all.sorted(PullRequestHistory.BY_NUMBER);
    byCommit = all.indexAll(PullRequestIndex::commitsOf, PullRequestHistory.BY_NUMBER);
    mergedByBase =
        merged().index(request -> request.latest().baseRef(), PullRequestHistory.BY_MERGE);
    mergedByCommit =
        merged().indexAll(request -> List.of(request.sha()), PullRequestHistory.BY_MERGE);
  }

  public Relation<PullRequestHistory> all() {
    return all;
  }

  public Relation<PullRequestHistory> merged() {
    return all.filter(request -> request.mergedAt() != null);
  }

  /** Returns the pull requests that are open, or were closed without a merge. */
  public Relation<PullRequestHistory> unmerged() {
    return all.filter(request -> request.mergedAt() == null);
  }

  /** Returns all pull requests, sorted by number. */
  public List<PullRequestHistory> byNumber() {
    return byNumber.get();
  }

  /**
   * Returns the pull requests that have the given commit as their merge commit, or ever had it as
   * their head, sorted by number.
   */
  public List<PullRequestHistory> withCommit(String sha) {
    return byCommit.get(sha);
  }

  /** Returns the pull requests that were merged into a branch. */
  public Stream<PullRequestHistory> mergedInto(String branch) {
    return mergedByBase.stream(branch);
  }

  /** Returns the pull requests whose merge commit is the given commit. */
  public List<PullRequestHistory> mergedAs(String sha) {
    return mergedByCommit.get(sha);
  }

  /** Returns the number of pull requests that were merged into each branch. */
  Map<String, Integer> mergeCounts() {
    return mergedByBase.counts();
  }

  private PullRequestHistory historyOf(PullRequest request) {
    return new PullRequestHistory(
        request, states.get(request.number()), request.mergedAt(), request.mergeCommitSha(), false);
  }

  private static List<String> commitsOf(PullRequestHistory request) {
    List<String> hashes = new ArrayList<>(List.of(request.sha(), request.latest().headSha()));
    request.states().forEach(state -> hashes.add(state.headSha()));
    return hashes;
  }
}
