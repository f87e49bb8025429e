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
 * Finds the changes that a commit is a cherry-pick of. Such a copy delivers its original.
 *
 * <p>A message names the original by the line of {@code git cherry-pick -x}, or by its title and
 * {@code (#123)}. An import also has real author dates, which a cherry-pick keeps. There, a later
 * commit with the same author, author date and subject on another branch is a copy too.
 *
 * <p>A pull request is also a copy if its branch and head were merged into another branch too.
 */
final class Copies {

  /** The maximum number of commits with one fingerprint. A script with a fixed date makes more. */
  private static final int MAX_COPIES = 50;

  /** What a cherry-pick keeps of a commit. */
  private record Fingerprint(String author, Instant authoredAt, String subject) {
    static Fingerprint of(Commit commit) {
      return new Fingerprint(commit.author(), commit.authoredAt(), commit.subject());
    }
  }

  /** A commit that copies a change, or a part of it. Only the last part delivers the change. */
  private record Copy(String sha, Change original, boolean isWhole) {}

  private static final Comparator<Copy> COPY_ORDER =
      Comparator.comparing(Copy::original, Change.ORDER).thenComparing(Copy::isWhole);

  private static final Comparator<Commit> OLDEST_FIRST =
      Comparator.comparing(Commit::pushedAt)
          .thenComparing(commit -> !commit.onDefaultBranch())
          .thenComparing(Commit::sha);

  private final History history;
  private final Changes changes;
  private final Index<String, Change> squashesBySubject;
  private final Index<Fingerprint, Commit> byFingerprint;

  /** The commits that copy a pull request one by one. */
  private final Index<String, Copy> picks;

  private final Index<String, Copy> sameFingerprints;

  /** Takes changes that can already be looked up by number and by commit. */
  Copies(Changes changes) {
    this.changes = changes;
    this.history = changes.history();
    squashesBySubject =
        changes.all().filter(Copies::isSquashInClone).index(Change::title, Change.ORDER);
    picks = history.log().pushes().derive(this::pickedOneByOne).index(Copy::sha, COPY_ORDER);
    Relation<Commit> withDates =
        history
            .log()
            .imported()
            .filter(commit -> commit.parents().size() == 1 && !commit.subject().isEmpty());
    byFingerprint = withDates.index(Fingerprint::of, OLDEST_FIRST);
    sameFingerprints = withDates.derive(this::copiesByFingerprint).index(Copy::sha, COPY_ORDER);
  }

  /** Returns the changes that a commit is a copy of. */
  List<Change> originalsOf(Commit commit) {
    List<Change> named = namedOriginalsOf(commit);
    Copy copy = sameFingerprints.last(commit.sha());
    for (Copy pick : copy == null ? picks.get(commit.sha()) : List.<Copy>of()) {
      copy = pick.isWhole() ? pick : copy;
    }
    return named.isEmpty() && copy != null ? List.of(copy.original()) : named;
  }

  /**
   * Returns the changes of other branches that a change only copies; empty if it is no backport.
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

  /** A clone does not name each commit's branch, so its originals count as on another branch. */
  private List<Change> originalsElsewhere(Commit copy, Change change) {
    Copy pick = picks.last(copy.sha());
    return (pick == null ? originalsOf(copy).stream() : Stream.of(pick.original()))
        .filter(
            original ->
                !original.base().equals(change.base())
                    || (change.isFromClone() && original.isFromClone()))
        .toList();
  }

  /** GitLab can squash and merge at once. The squash commit then is not the merge commit. */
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
   * Returns the merge of the same branch and head into the default branch, or else the first one.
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

  /** Finds the pull requests of which a push has a cherry-pick of each commit. */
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
   * The oldest commit of a fingerprint stands for all of them. A commit that contains the original
   * applies it again, as after a revert, and is no copy.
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

  /** A subject may only mention a number. A copy follows the merge, and keeps its words. */
  private boolean repeats(Commit commit, Change change) {
    Stream<String> mergeSubject =
        Stream.ofNullable(history.log().commit(change.sha())).map(Commit::subject);
    return !change.mergedAt().isAfter(commit.pushedAt())
        && Stream.concat(Stream.of(change.title()), mergeSubject)
            .anyMatch(text -> !text.isBlank() && commit.subject().contains(text.strip()));
  }

  /** A commit has all the work of a change if it is the merge commit, or the only other commit. */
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
