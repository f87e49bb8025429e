package dev.hookline.facts.graph;

import dev.hookline.facts.graph.Edge.Basis;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import dev.hookline.model.PullRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives the edges of the commit graph from pushes, pull requests and imports.
 *
 * <p>An edge is certain only if a sender states it. A push states that {@code after} contains the
 * listed commits and, unless the push is forced, {@code before}. A merged pull request states that
 * its merge commit contains the work of its head commit. An import states the real parents.
 *
 * <p>All other edges are guesses, and none are made for a commit whose real parents are known.
 */
final class EdgeBuilder {

  /**
   * The maximum number of first parents to follow through imported commits when looking for the
   * commits of unreported pushes.
   */
  private static final int MAX_IMPORTED_GAP = 1_000;

  /**
   * The maximum number of a branch's earlier pushes that are searched for the commit that a force
   * push builds on.
   */
  private static final int MAX_FORCE_PUSHES = 100;

  /** The maximum number of a branch's earlier pushes that are searched for a rewritten commit. */
  private static final int MAX_REWRITTEN_PUSHES = 5;

  private final List<Edge> found = new ArrayList<>();
  private final RepositoryObjects repository;
  private final PushLog log;
  private final PullRequestIndex requests;
  private final BranchLog branches;
  private final BranchStarts starts;
  private final boolean marksForcePushes;

  EdgeBuilder(
      RepositoryObjects repository,
      PushLog log,
      PullRequestIndex requests,
      BranchLog branches,
      BranchStarts starts) {
    this.repository = repository;
    this.log = log;
    this.requests = requests;
    this.branches = branches;
    this.starts = starts;
    this.marksForcePushes = !Set.of("gitlab", "gitea").contains(repository.source());
  }

  Relation<Edge> derive(CloneObjects git) {
    String defaultBranch = repository.defaultBranch();
    return log.imported()
        .derive(commit -> collect(() -> addParents(commit)))
        .plus(requests.all().derive(request -> collect(() -> addRequest(request))))
        .plus(branches.pushes().derive(push -> collect(() -> addPush(push))))
        .plus(repository.flow().compute(() -> collect(() -> addClone(git, defaultBranch))));
  }

  private List<Edge> collect(Runnable addEdges) {
    found.clear();
    addEdges.run();
    return List.copyOf(found);
  }

  private void addParents(Commit commit) {
    addCommit(commit.sha());
    commit.parents().forEach(parent -> addEdge(commit.sha(), parent, Basis.STATED));
  }

  private void addRequest(PullRequestHistory request) {
    String head = request.latest().headSha();
    boolean isFromLongLived = starts.isLongLived(request.branch());
    if (request.mergedAt() != null) {
      addEdge(request.sha(), head, request.isShaGuessed() ? Basis.ORDER : Basis.STATED);
      addCommit(request.sha());
      if (isFromLongLived && !request.isFromFork() && !isTip(head)) {
        addGap(request.end(), head, branches.tip(request.branch(), request.end()));
      }
    }
    if (!isFromLongLived) {
      request.states().forEach(state -> addCommit(state.headSha()));
    }
  }

  private void addPush(BranchPush push) {
    String previousTip = tipBefore(push);
    String beforeSha = push.before().isEmpty() ? previousTip : push.before();
    push.commits().forEach(commit -> addEdge(push.after(), commit.sha(), Basis.STATED));
    if (isReset(push, beforeSha)) {
      // The branch was reset to an older commit, whose ancestors are already known.
    } else if (push.created() || beforeSha.isEmpty()) {
      guessStart(push, "");
    } else if (!push.forced()) {
      addFastForward(push, beforeSha, previousTip);
    } else if (starts.isLongLived(push)
        && !starts.isShared(push)
        && branches.before(push).limit(1).anyMatch(previous -> rebases(push, previous.commits()))) {
      // The base branch of stacked pull requests was rebased, and still has the work that was
      // merged into it.
      guess(push.after(), beforeSha, Basis.ORDER);
    } else {
      // Most force pushes replace only the commits of the previous push.
      guessStart(push, baseOfLast(branches.before(push).limit(MAX_FORCE_PUSHES).toList()));
    }
    addCommit(push.after());
  }

  private String tipBefore(BranchPush push) {
    return branches.before(push).findFirst().map(BranchPush::after).orElse("");
  }

  /** Returns the branch's tip before its most recent unforced push; empty if it is unknown. */
  private String baseOfLast(List<BranchPush> newestFirst) {
    for (BranchPush push : newestFirst) {
      String beforeSha = push.before().isEmpty() ? tipBefore(push) : push.before();
      if (push.created() || beforeSha.isEmpty() || isReset(push, beforeSha)) {
        return "";
      } else if (!push.forced()) {
        return beforeSha;
      }
    }
    return "";
  }

  /**
   * Returns whether a push looks like a rebase of the given commits, because it repeats all their
   * subjects in new commits. Merge commits are ignored.
   */
  private boolean rebases(BranchPush push, List<Commit> commits) {
    Set<String> subjects =
        log.firstSeen(push).stream().map(Commit::subject).collect(Collectors.toSet());
    List<Commit> work = commits.stream().filter(commit -> !branches.isMerge(commit)).toList();
    return !work.isEmpty() && work.stream().map(Commit::subject).allMatch(subjects::contains);
  }

  private void addFastForward(BranchPush push, String beforeSha, String previousTip) {
    if (push.before().isEmpty()) {
      addGap(push.at(), push.after(), previousTip);
    } else {
      addGap(push.at(), beforeSha, previousTip);
      if (isKnownNotForced(push)) {
        addEdge(push.after(), beforeSha, Basis.STATED);
      } else {
        guess(push.after(), beforeSha, Basis.ORDER);
      }
    }
    guessOrder(push, beforeSha, Basis.ORDER);
  }

  /**
   * Returns whether a push without the {@code forced} flag can be trusted to be a fast-forward.
   * GitLab and Gitea never set the flag. Their pushes are therefore trusted only if they merge a
   * pull request, or if they go to a {@linkplain BranchStarts#isShared shared branch} that is not
   * known to be unprotected, and do not look forced.
   */
  private boolean isKnownNotForced(BranchPush push) {
    return marksForcePushes
        || (!log.hasParents(push.after())
            && !push.commits().isEmpty()
            && (isMergeInto(push.branch(), push.after())
                || (starts.isShared(push) && !push.unprotected() && !looksForced(push))));
  }

  /**
   * Returns whether a push ends with a commit older than the previous tip, brings known commits to
   * a non-default branch without a new merge commit, or repeats a recent commit.
   */
  private boolean looksForced(BranchPush push) {
    Commit previous = log.commit(push.before());
    Commit last = push.commits().get(push.commits().size() - 1);
    boolean isNewMerge = branches.isMerge(last) && log.isFirstSeen(last, push);
    return (previous != null && last.authoredAt().isBefore(previous.authoredAt()))
        || (!push.onDefaultBranch() && listsKnownCommits(push) && !isNewMerge)
        || repeatsRecentCommit(push);
  }

  /**
   * Returns whether a new commit has the author and subject of a recent one, as after an amend or a
   * rebase. The search ends with the last merge, because CI often repeats a commit after each one.
   */
  private boolean repeatsRecentCommit(BranchPush push) {
    Function<Commit, List<String>> key = commit -> List.of(commit.author(), commit.subject());
    List<Commit> work = log.firstSeen(push).stream().filter(one -> !branches.isMerge(one)).toList();
    Set<List<String>> added = work.stream().map(key).collect(Collectors.toSet());
    for (BranchPush earlier : branches.before(push).limit(MAX_REWRITTEN_PUSHES).toList()) {
      if (earlier.commits().stream().map(key).anyMatch(added::contains)) {
        return true;
      } else if (isMergeInto(push.branch(), earlier.after())) {
        break;
      }
    }
    return false;
  }

  /**
   * Adds guessed edges from the commits of a push to the commit that they probably build on. Does
   * nothing for a topic branch, or if the push lists an already known commit.
   *
   * @param base the commit that the push probably builds on; empty to guess where the branch was
   *     cut
   */
  private void guessStart(BranchPush push, String base) {
    if (starts.isLongLived(push) && !push.commits().isEmpty() && !listsKnownCommits(push)) {
      String start = base.isEmpty() ? starts.guessStart(push) : base;
      Basis basis = base.isEmpty() ? Basis.BRANCH_START : Basis.ORDER;
      guess(push.after(), start, basis);
      guessOrder(push, start, basis);
    }
  }

  private boolean listsKnownCommits(BranchPush push) {
    return log.firstSeen(push).size() < push.commits().size();
  }

  /**
   * Guesses that each new commit of a push contains the commit listed before it. If the push
   * includes a merge, only the merge commits of pull requests are chained in this way, because the
   * other commits come from another branch. Commits from a merge queue are chained even though they
   * are not new.
   */
  private void guessOrder(BranchPush push, String start, Basis startBasis) {
    boolean hasMerge = hasMerge(push);
    String previous = start;
    for (Commit commit : push.commits()) {
      boolean isNew = log.isFirstSeen(commit, push);
      boolean followsPrevious =
          isNew ? !hasMerge || isMergeInto(push.branch(), commit.sha()) : isQueued(commit, push);
      if (followsPrevious) {
        if (!isNew || !isTip(commit.sha())) {
          guess(commit.sha(), previous, previous.equals(start) ? startBasis : Basis.ORDER);
        }
        previous = commit.sha();
      }
    }
  }

  /**
   * Returns whether an already known commit came through a merge queue. A queue first pushes each
   * merge commit to a temporary branch, and later pushes several of them to the base branch at
   * once.
   */
  private boolean isQueued(Commit known, BranchPush push) {
    return isMergeInto(push.branch(), known.sha())
        && !known.sha().equals(headOfMerge(known.sha()))
        && !known.sha().equals(push.after());
  }

  /**
   * Returns whether a push includes a merge commit. A merge commit is recognised by its parents, by
   * its subject, or by being listed after the head commit of the pull request that it merged.
   */
  private boolean hasMerge(BranchPush push) {
    Set<String> listed = new HashSet<>();
    for (Commit commit : push.commits()) {
      if (branches.isMerge(commit) || listed.contains(headOfMerge(commit.sha()))) {
        return true;
      }
      listed.add(commit.sha());
    }
    return false;
  }

  private boolean isMergeInto(String branch, String sha) {
    return lastMergedAs(sha).filter(request -> request.baseRef().equals(branch)).isPresent();
  }

  private @Nullable String headOfMerge(String sha) {
    return lastMergedAs(sha).map(PullRequest::headSha).orElse(null);
  }

  private Optional<PullRequest> lastMergedAs(String sha) {
    return requests.mergedAs(sha).stream()
        .max(PullRequestHistory.BY_NUMBER)
        .map(PullRequestHistory::latest);
  }

  /**
   * Returns whether a commit is the {@code after} of a push that lists commits, in which case that
   * push already provides its edges.
   */
  private boolean isTip(String sha) {
    return log.fromOrTo(sha).stream()
        .anyMatch(push -> push.after().equals(sha) && !push.commits().isEmpty());
  }

  /**
   * Returns whether a push moves a branch back to an older commit. This has to be inferred, because
   * GitLab does not flag such a push.
   */
  private boolean isReset(BranchPush push, String beforeSha) {
    if (!log.firstSeen(push).isEmpty()) {
      return false;
    }
    List<BranchPush> withAfter = log.listing(push.after());
    List<BranchPush> withBefore = log.listing(beforeSha);
    return !withAfter.isEmpty()
        && !withBefore.isEmpty()
        && withAfter.get(0).at().isBefore(withBefore.get(0).at())
        && withBefore.get(0).at().isBefore(push.at());
  }

  /**
   * Adds a guessed edge between two commits that are separated by unreported pushes. If imported
   * commits fill part of that gap, the edge spans only the rest.
   */
  private void addGap(Instant at, String later, String earlier) {
    if (earlier.isEmpty() || later.isEmpty() || later.equals(earlier)) {
      return;
    }
    String oldest = later;
    for (int steps = 0; log.hasParents(oldest); steps++) {
      List<String> parents = log.parents(oldest);
      oldest = parents.isEmpty() ? earlier : parents.get(0);
      if (oldest.equals(earlier) || isTip(oldest) || steps == MAX_IMPORTED_GAP) {
        return;
      }
    }
    found.add(new Edge(oldest, earlier, Basis.ORDER, at));
  }

  /**
   * Connects an imported clone to the rest of the history with guessed edges. One leads from each
   * place where a shallow clone ends to the tip of an earlier import. Another leads from the first
   * reported push to the default branch to the clone's tip, if that tip is older.
   */
  private void addClone(CloneObjects git, String defaultBranch) {
    git.gaps().forEach((sha, earlierTip) -> guess(sha, earlierTip, Basis.ORDER));
    BranchPush first = branches.first(defaultBranch);
    if (!git.tip().isEmpty() && first != null) {
      if (git.commits().get(git.tip()).pushedAt().isBefore(first.at())) {
        guess(first.before().isEmpty() ? first.after() : first.before(), git.tip(), Basis.ORDER);
      }
    }
  }

  private void guess(String sha, String contained, Basis basis) {
    if (!log.hasParents(sha)) {
      addEdge(sha, contained, basis);
    }
  }

  /** Adds an edge, unless a hash is empty or both are the same. */
  private void addEdge(String sha, String contained, Basis basis) {
    if (!sha.isEmpty() && !contained.isEmpty() && !contained.equals(sha)) {
      found.add(new Edge(sha, contained, basis, /* gapAt= */ null));
    }
  }

  /**
   * Makes a commit known to the graph by adding an edge from the commit to itself. Does nothing if
   * the hash is empty, or the last added edge already mentions the commit.
   */
  private void addCommit(String sha) {
    Edge last = found.isEmpty() ? null : found.get(found.size() - 1);
    if (!sha.isEmpty()
        && (last == null || !(last.sha().equals(sha) || last.contained().equals(sha)))) {
      found.add(new Edge(sha, sha, Basis.STATED, /* gapAt= */ null));
    }
  }
}
