package dev.hookline.facts.graph;

import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the real merge commit of a merge request that GitLab rebased during a fast-forward merge.
 *
 * <p>The webhook names only the head from before the rebase. The rebased copies are recognised by
 * having the same authors and subjects as the merge request's commits, and by being pushed to the
 * base branch around the time of the merge. The last copy is the merge commit.
 *
 * <p>A merge request from a fork cannot be matched in this way, because pushes to forks are not
 * reported. Its merge commit is guessed from the push to the base branch that is closest in time
 * and belongs to no other merge.
 */
final class RebasedMerges {

  /** The maximum time between a merge and the receipt of its push. */
  private static final Duration MAX_DELAY = Duration.ofHours(1);

  /** The maximum time between a merge and its push when they are matched by time alone. */
  private static final Duration MAX_GUESSED_DELAY = Duration.ofMinutes(5);

  /** The maximum number of pushes to a merge request's branch that are searched for its commits. */
  private static final int MAX_PUSHES = 20;

  private record Key(String author, String subject) {}

  private record Indexes(
      PushLog log,
      Index<String, BranchPush> pushesByBranch,
      Index<String, PullRequestHistory> byMergeCommit,
      Index<String, PullRequestHistory> fastForwardsByBase) {}

  private final Indexes indexes;
  private final PushLog log;
  private final Map<Key, NavigableMap<Instant, Commit>> unclaimed = new HashMap<>();

  /**
   * The pushes to the base branch that are not matched to a merge yet. Maps the time of each push
   * to the branch's new tip.
   */
  private final NavigableMap<Instant, String> unclaimedPushes = new TreeMap<>();

  private RebasedMerges(Indexes indexes) {
    this.indexes = indexes;
    this.log = indexes.log();
  }

  /** Returns the pull requests, with the merge commit of each rebased merge request corrected. */
  static Relation<PullRequestHistory> resolve(Relation<PullRequestHistory> requests, PushLog log) {
    Relation<PullRequestHistory> fastForwards = requests.filter(RebasedMerges::isFastForward);
    Indexes indexes =
        new Indexes(
            log,
            log.pushes().index(BranchPush::branch, BranchPush.ORDER),
            requests.indexAll(request -> List.of(request.sha()), PullRequestHistory.BY_NUMBER),
            fastForwards.index(request -> request.latest().baseRef(), PullRequestHistory.BY_MERGE));
    return requests
        .filter(request -> !isFastForward(request))
        .plus(fastForwards.derive(request -> new RebasedMerges(indexes).resolveFrom(request)));
  }

  /**
   * Finds the real merge commits for the batch of merges that starts with {@code first}. A batch
   * consists of merges into one branch that are so close in time that the same rebased commits
   * could match several of them. Returns nothing if {@code first} does not start a batch, so that
   * each batch is handled once.
   */
  private List<PullRequestHistory> resolveFrom(PullRequestHistory first) {
    String base = first.latest().baseRef();
    Index<String, PullRequestHistory> merges = indexes.fastForwardsByBase();
    Predicate<PullRequestHistory> isLate =
        merge -> PullRequestHistory.BY_MERGE.compare(merge, first) >= 0;
    if (merges.before(base, isLate).limit(1).anyMatch(previous -> !hasPause(previous, first))) {
      return List.of();
    }
    List<PullRequestHistory> rivals = new ArrayList<>();
    merges
        .from(base, isLate)
        .takeWhile(next -> rivals.isEmpty() || !hasPause(rivals.get(rivals.size() - 1), next))
        .forEachOrdered(rivals::add);
    if (rivals.stream().anyMatch(this::isRebased)) {
      Instant end = rivals.get(rivals.size() - 1).end();
      readBase(base, first.end().minus(MAX_DELAY), end.plus(MAX_DELAY));
      rivals.sort(PullRequestHistory.BY_NUMBER);
      rivals.replaceAll(this::matchCommits);
      rivals.replaceAll(this::guessPush);
    }
    return rivals;
  }

  private static boolean hasPause(PullRequestHistory previous, PullRequestHistory next) {
    return previous.end().plus(MAX_DELAY.multipliedBy(2)).isBefore(next.end());
  }

  private PullRequestHistory matchCommits(PullRequestHistory request) {
    if (!isRebased(request)) {
      return request;
    }
    // A rebase drops merge commits and empty commits, so the head itself may have no copy.
    for (Commit original : newestCommits(request)) {
      Key key = new Key(original.author(), original.subject());
      Optional<Commit> copy = claimNearest(unclaimed.get(key), request.end(), MAX_DELAY);
      if (copy.isPresent()) {
        unclaimedPushes.remove(copy.get().pushedAt(), copy.get().sha());
        return request.withMerge(request.end(), copy.get().sha(), /* isGuessed= */ false);
      }
    }
    return request;
  }

  private PullRequestHistory guessPush(PullRequestHistory request) {
    if (!isRebased(request) || log.commit(request.sha()) != null) {
      return request;
    }
    return claimNearest(unclaimedPushes, request.end(), MAX_GUESSED_DELAY)
        .map(after -> request.withMerge(request.end(), after, /* isGuessed= */ true))
        .orElse(request);
  }

  private static boolean isFastForward(PullRequestHistory request) {
    String head = request.latest().headSha();
    return request.mergedAt() != null && !head.isEmpty() && request.sha().equals(head);
  }

  /**
   * Returns whether a merge request was rebased on merge: it is reported as a fast-forward, but its
   * head never reached the base branch.
   */
  private boolean isRebased(PullRequestHistory request) {
    return isFastForward(request)
        && Stream.concat(log.listing(request.sha()).stream(), log.fromOrTo(request.sha()).stream())
            .noneMatch(push -> push.branch().equals(request.latest().baseRef()));
  }

  /**
   * Collects the candidates for rebased merges: the pushes to the base branch in a time range, and
   * their commits. Pushes that end at a known merge commit are skipped.
   */
  private void readBase(String branch, Instant from, Instant until) {
    Stream<BranchPush> pushes =
        indexes.pushesByBranch().from(branch, push -> !push.at().isBefore(from));
    for (BranchPush push : pushes.takeWhile(next -> !next.at().isAfter(until)).toList()) {
      if (indexes.byMergeCommit().get(push.after()).stream()
          .anyMatch(request -> request.latest().baseRef().equals(branch))) {
        continue;
      }
      if (!log.firstSeen(push).isEmpty()) {
        unclaimedPushes.put(push.at(), push.after());
      }
      for (Commit commit : push.commits()) {
        Key key = new Key(commit.author(), commit.subject());
        unclaimed.computeIfAbsent(key, unused -> new TreeMap<>()).put(push.at(), commit);
      }
    }
  }

  /** Returns the commits that were pushed to a merge request's branch, newest first. */
  private List<Commit> newestCommits(PullRequestHistory request) {
    Commit head = log.commit(request.latest().headSha());
    Instant end = head == null ? request.end() : head.pushedAt();
    Stream<BranchPush> pushes =
        indexes.pushesByBranch().before(request.branch(), push -> push.at().isAfter(end));
    // With stacked merge requests, the head may have been pushed to a branch higher in the stack
    // first.
    List<Commit> commits = new ArrayList<>(Stream.ofNullable(head).toList());
    for (BranchPush push : Timeline.takeThrough(pushes.limit(MAX_PUSHES), BranchPush::created)) {
      List<Commit> pushed = log.firstSeen(push);
      Collections.reverse(pushed);
      commits.addAll(pushed);
    }
    return commits;
  }

  private static <T> Optional<T> claimNearest(
      @Nullable NavigableMap<Instant, T> candidates, Instant mergedAt, Duration maxDelay) {
    if (candidates == null) {
      return Optional.empty();
    }
    return Stream.of(candidates.floorKey(mergedAt), candidates.ceilingKey(mergedAt))
        .filter(Objects::nonNull)
        .filter(at -> Duration.between(at, mergedAt).abs().compareTo(maxDelay) <= 0)
        .min(Comparator.comparing(at -> Duration.between(at, mergedAt).abs()))
        .map(candidates::remove);
  }
}
