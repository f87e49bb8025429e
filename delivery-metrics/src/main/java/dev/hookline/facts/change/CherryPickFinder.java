package dev.hookline.facts.change;

import dev.hookline.facts.graph.BranchPush;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import dev.hookline.model.PullRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects cherry-picks and backports, and finds the changes that they copy. Deploying a copy counts
 * as deploying the original change.
 *
 * <p>A commit is a copy if its message identifies the original, either by the line that {@code git
 * cherry-pick -x} adds or by the original's title and {@code (#123)}. A commit from an import is
 * also a copy if an earlier commit on another branch has the same author, author date and subject,
 * all of which a cherry-pick preserves.
 *
 * <p>A pull request is a copy if its merge commit, or each of its own commits, copies a change on
 * another branch. If several pull requests merged the same branch and head commit into different
 * base branches, one is the original and the others are copies. The original is the one into the
 * default branch, or else the earliest.
 */
final class CherryPickFinder {

  /**
   * The maximum number of commits that may share a {@link Fingerprint}. Larger groups are ignored,
   * because a script that commits with a fixed date can produce them.
   */
  private static final int MAX_COPIES = 50;

  /** The fields of a commit that a cherry-pick preserves. */
  private record Fingerprint(String author, Instant authoredAt, String subject) {
    static Fingerprint of(Commit commit) {
      return new Fingerprint(commit.author(), commit.authoredAt(), commit.subject());
    }
  }

  /**
   * A commit that cherry-picks a change or a part of it. If a change is copied in several commits,
   * only the last has {@code isWhole} set and delivers the change.
   */
  private record Copy(String sha, Change original, boolean isWhole) {}

  private static final Comparator<Copy> COPY_ORDER =
      Comparator.comparing(Copy::original, Change.ORDER).thenComparing(Copy::isWhole);

  private static final Comparator<Commit> OLDEST_FIRST =
      Comparator.comparing(Commit::pushedAt)
          .thenComparing(commit -> !commit.onDefaultBranch())
          .thenComparing(Commit::sha);

  private final History history;
  private final ChangeRegistry changes;
  private final Index<String, Change> squashesBySubject;
  private final Index<Fingerprint, Commit> byFingerprint;

  /** The cherry-picks that copy a pull request commit by commit, indexed by their hash. */
  private final Index<String, Copy> picks;

  private final Index<String, Copy> sameFingerprints;

  /**
   * Creates a finder. Call it only after {@code changes} has built its indexes by pull request
   * number and by commit.
   */
  CherryPickFinder(ChangeRegistry changes) {
    this.changes = changes;
    this.history = changes.history();
    squashesBySubject =
        changes.all().filter(CherryPickFinder::isSquashInClone).index(Change::title, Change.ORDER);
    picks = history.log().pushes().derive(this::pickedOneByOne).index(Copy::sha, COPY_ORDER);
    Relation<Commit> withDates =
        history
            .log()
            .imported()
            .filter(commit -> commit.parents().size() == 1 && !commit.subject().isEmpty());
    byFingerprint = withDates.index(Fingerprint::of, OLDEST_FIRST);
    sameFingerprints = withDates.derive(this::copiesByFingerprint).index(Copy::sha, COPY_ORDER);
  }

  /** Returns the changes that a commit cherry-picks or backports. */
  List<Change> originalsOf(Commit commit) {
    List<Change> named = namedOriginalsOf(commit);
    Copy copy = sameFingerprints.last(commit.sha());
    for (Copy pick : copy == null ? picks.get(commit.sha()) : List.<Copy>of()) {
      copy = pick.isWhole() ? pick : copy;
    }
    return named.isEmpty() && copy != null ? List.of(copy.original()) : named;
  }

  /**
   * Returns the changes on other branches that {@code change} backports. The list is empty if it is
   * not a backport, or also contains new work.
   */
  List<Change> originalsOf(Change change) {
    Change sameHead = originalWithHeadOf(change);
    if (!sameHead.base().equals(change.base())) {
      return List.of(sameHead);
    }
    Commit mergeCommit = history.log().commit(change.sha());
    List<Change> originals =
        mergeCommit == null ? List.of() : originalsElsewhere(mergeCommit, change);
    if (!originals.isEmpty()) {
      return originals;
    }
    List<List<Change>> byCommit =
        change.commits().stream()
            .filter(commit -> !commit.sha().equals(change.sha()))
            .filter(commit -> !isSquashCommit(commit, change) || !originalsOf(commit).isEmpty())
            .map(commit -> originalsElsewhere(commit, change))
            .toList();
    return byCommit.stream().anyMatch(List::isEmpty)
        ? List.of()
        : byCommit.stream().flatMap(List::stream).distinct().toList();
  }

  /**
   * Returns the changes that the commit {@code copy} cherry-picks, except those on the base branch
   * of {@code change}. An imported clone does not record each commit's branch, so two changes from
   * a clone always count as being on different branches.
   */
  private List<Change> originalsElsewhere(Commit copy, Change change) {
    Copy pick = picks.last(copy.sha());
    return (pick == null ? originalsOf(copy).stream() : Stream.of(pick.original()))
        .filter(
            original ->
                !original.base().equals(change.base())
                    || (change.isFromClone() && original.isFromClone()))
        .toList();
  }

  /**
   * Returns whether a commit is the squash commit of a pull request. That need not be its merge
   * commit, because GitLab can create both for one merge.
   */
  private boolean isSquashCommit(Commit commit, Change change) {
    PullRequestHistory request = change.request();
    return request != null
        && !commit.sha().equals(request.latest().headSha())
        && changes.landedCommits(change).equals(List.of(commit));
  }

  private static boolean isSquashInClone(Change change) {
    return change.isFromClone()
        && change.commits().get(0).onDefaultBranch()
        && !change.commits().get(0).mentions().pullRequestNumbers().isEmpty();
  }

  /**
   * Finds the pull requests that merged the same branch and head commit as {@code change}, and
   * returns the original among them. That is the one into the default branch, or else the earliest,
   * and may be {@code change} itself.
   */
  private Change originalWithHeadOf(Change change) {
    if (change.request() == null) {
      return change;
    }
    PullRequest own = change.request().latest();
    return changes.naming(own.headSha()).stream()
        .filter(other -> other.request() != null && !other.isPromotion())
        .filter(other -> headOf(other.request().latest()).equals(headOf(own)))
        .reduce((earlier, later) -> later.base().equals(history.defaultBranch()) ? later : earlier)
        .orElse(change);
  }

  private static List<Object> headOf(PullRequest request) {
    return List.of(request.headRepoId(), request.headRef(), request.headSha());
  }

  /** Returns the cherry-picks in a push that together copy every commit of a pull request. */
  private List<Copy> pickedOneByOne(BranchPush push) {
    Map<Change, List<Commit>> picksByOriginal = new LinkedHashMap<>();
    for (Commit commit : push.commits()) {
      for (String hash : commit.mentions().cherryPickedFrom()) {
        Change original = changes.withCommit(hash);
        if (original != null && history.log().isFirstSeen(commit, push)) {
          picksByOriginal.computeIfAbsent(original, unused -> new ArrayList<>()).add(commit);
        }
      }
    }
    List<Copy> copies = new ArrayList<>();
    picksByOriginal.forEach(
        (original, commits) -> {
          if (hasEachCommit(commits, original)) {
            Commit last = commits.get(commits.size() - 1);
            commits.forEach(pick -> copies.add(new Copy(pick.sha(), original, pick.equals(last))));
          }
        });
    return copies;
  }

  private boolean hasEachCommit(List<Commit> picks, Change original) {
    Set<String> picked =
        picks.stream()
            .filter(pick -> !pick.subject().startsWith("Revert "))
            .flatMap(pick -> pick.mentions().cherryPickedFrom().stream())
            .map(history.graph()::expand)
            .collect(Collectors.toSet());
    List<Commit> landed = changes.landedCommits(original);
    return !landed.isEmpty() && landed.stream().map(Commit::sha).allMatch(picked::contains);
  }

  /**
   * Returns the cherry-picks among the commits that have the same {@link Fingerprint} as {@code
   * first}. To handle each group once, it returns nothing unless {@code first} is the group's
   * oldest commit. A descendant of the original commit is not a cherry-pick, because it reapplies
   * the change, for example after a revert.
   */
  private List<Copy> copiesByFingerprint(Commit first) {
    Fingerprint fingerprint = Fingerprint.of(first);
    if (!byFingerprint.isFirst(fingerprint, first)) {
      return List.of();
    }
    List<Commit> commits = byFingerprint.stream(fingerprint).limit(MAX_COPIES + 1L).toList();
    for (int i = 0; i + 1 < commits.size() && commits.size() <= MAX_COPIES; i++) {
      Commit oldest = commits.get(i);
      Change original = changes.withCommit(oldest.sha());
      if (original != null
          && standsFor(oldest.sha(), original)
          && namedOriginalsOf(oldest).isEmpty()) {
        return commits.stream()
            .skip(i + 1L)
            .filter(later -> !history.graph().contains(later.sha(), oldest.sha()))
            .filter(later -> !history.graph().contains(oldest.sha(), later.sha()))
            .map(copy -> new Copy(copy.sha(), original, /* isWhole= */ true))
            .toList();
      }
    }
    return List.of();
  }

  private List<Change> namedOriginalsOf(Commit commit) {
    List<Change> originals = new ArrayList<>();
    if (commit.subject().startsWith("Revert ") || !commit.mentions().revertedTitle().isEmpty()) {
      return originals;
    }
    for (String hash : commit.mentions().cherryPickedFrom()) {
      Change change = changes.withCommit(hash);
      if (change != null && standsFor(hash, change)) {
        originals.add(change);
      }
    }
    if (originals.isEmpty()) {
      for (String number : commit.mentions().pullRequestNumbers()) {
        Change change = changes.withNumber(number);
        if (change != null && !change.sha().equals(commit.sha()) && repeats(commit, change)) {
          originals.add(change);
        }
      }
    }
    Change squash = commit.onDefaultBranch() ? null : squashesBySubject.first(commit.subject());
    if (originals.isEmpty() && squash != null && !squash.sha().equals(commit.sha())) {
      originals.add(squash);
    }
    return originals;
  }

  /**
   * Returns whether a commit that mentions a pull request's number is really a cherry-pick of that
   * pull request. The commit must not predate the merge, and its subject must contain the pull
   * request's title or the merge commit's subject.
   */
  private boolean repeats(Commit commit, Change change) {
    Stream<String> mergeSubject =
        Stream.ofNullable(history.log().commit(change.sha())).map(Commit::subject);
    return !change.mergedAt().isAfter(commit.pushedAt())
        && Stream.concat(Stream.of(change.title()), mergeSubject)
            .anyMatch(text -> !text.isBlank() && commit.subject().contains(text.strip()));
  }

  /**
   * Returns whether a single commit holds all the work of a change. This is true of the merge
   * commit, and of the head commit of a pull request that has only one commit.
   */
  private boolean standsFor(String hash, Change change) {
    PullRequestHistory request = change.request();
    String head = request == null ? "" : request.latest().headSha();
    return change.sha().startsWith(hash)
        || (head.startsWith(hash)
            && change.commits().stream()
                .allMatch(
                    commit ->
                        commit.sha().equals(head)
                            || commit.sha().equals(change.sha())
                            || isSquashCommit(commit, change)));
  }
}
