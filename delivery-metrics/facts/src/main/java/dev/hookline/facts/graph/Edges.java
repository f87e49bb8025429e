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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives the edges of the commit graph.
 *
 * <p>An edge is certain only if a sender states it. A push states that {@code after} contains the
 * listed commits and, unless the push is forced, {@code before}. A merged pull request states that
 * its merge commit has the work of its head. An import states the real parents.
 *
 * <p>All other edges are guesses. A commit whose real parents are known gets no guess.
 */
final class Edges {

  /** The maximum number of first parents to follow to the end of what an import has read. */
  private static final int MAX_IMPORTED_GAP = 1_000;

  /** The maximum number of force pushes in a row through which their base is followed. */
  private static final int MAX_FORCE_PUSHES = 100;

  private final List<Edge> found = new ArrayList<>();
  private final RepositoryObjects repository;
  private final PushLog log;
  private final PullRequests requests;
  private final BranchLog branches;
  private final BranchStarts starts;
  private final boolean marksForcePushes;

  Edges(
      RepositoryObjects repository,
      PushLog log,
      PullRequests requests,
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
      // The branch is back at an older commit, whose ancestors are known.
    } else if (push.created() || beforeSha.isEmpty()) {
      guessStart(push, "");
    } else if (!push.forced()) {
      addFastForward(push, beforeSha, previousTip);
    } else if (starts.isLongLived(push)
        && !starts.isShared(push)
        && branches.before(push).limit(1).anyMatch(previous -> rebases(push, previous.commits()))) {
      // The lower branch of a stack keeps the work that was merged into it.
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

  /** Returns the commit that the last push without force followed; empty if it is unknown. */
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

  /** Returns whether a push has a new commit with the subject of each given commit but a merge. */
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
   * GitLab and Gitea do not mark a force push. A merge is not forced. Neither is a push to a shared
   * branch, unless it looks forced.
   */
  private boolean isKnownNotForced(BranchPush push) {
    return marksForcePushes
        || (!log.hasParents(push.after())
            && (isMergeInto(push.branch(), push.after())
                || (starts.isShared(push) && !looksForced(push))));
  }

  /**
   * A push looks forced if it adds no commit, or if its last commit is older than the commit that
   * it follows. So does a push that moves another branch than the default branch to known commits
   * without a new merge commit.
   */
  private boolean looksForced(BranchPush push) {
    if (push.commits().isEmpty()) {
      return true;
    }
    Commit previous = log.commit(push.before());
    Commit last = push.commits().get(push.commits().size() - 1);
    boolean isNewMerge = branches.isMerge(last) && log.isFirstSeen(last, push);
    return (previous != null && last.authoredAt().isBefore(previous.authoredAt()))
        || (!push.onDefaultBranch() && listsKnownCommits(push) && !isNewMerge);
  }

  /**
   * A push that lists a known commit needs no guess of its start, and a topic branch gets none.
   *
   * @param base the commit that the push probably follows; empty if it starts its branch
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
   * Guesses that each new commit of a push follows the commit that is listed before it. If the push
   * has a merge, the guess applies only to the merge commits of pull requests. The other commits
   * are from another branch. The guess also applies to the commits of a merge queue.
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

  /** A merge queue pushes each merge commit to a branch of its own, and then several at once. */
  private boolean isQueued(Commit known, BranchPush push) {
    return isMergeInto(push.branch(), known.sha())
        && !known.sha().equals(headOfMerge(known.sha()))
        && !known.sha().equals(push.after());
  }

  /** A merge commit has git's subject, or is listed after the head of its pull request. */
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

  /** Returns whether a push has brought a commit as its {@code after}, and so tells its content. */
  private boolean isTip(String sha) {
    return log.fromOrTo(sha).stream()
        .anyMatch(push -> push.after().equals(sha) && !push.commits().isEmpty());
  }

  /** Returns whether a push moves a branch back to an older commit. GitLab does not say so. */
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

  /** Notes lost pushes. The part of a gap that real parents fill is left out. */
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

  /** The provider's first push probably contains the tip of a clone that ends before that push. */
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

  /** Makes a commit known, unless its hash is empty or the last edge names it. */
  private void addCommit(String sha) {
    Edge last = found.isEmpty() ? null : found.get(found.size() - 1);
    if (!sha.isEmpty()
        && (last == null || !(last.sha().equals(sha) || last.contained().equals(sha)))) {
      found.add(new Edge(sha, sha, Basis.STATED, /* gapAt= */ null));
    }
  }
}
