package dev.hookline.facts.change;

import dev.hookline.facts.graph.BranchLog;
import dev.hookline.facts.graph.BranchPush;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.PushLog;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the changes among the pushes, the pull requests and the imported clone of a repository. */
final class ChangeFinder {
  private record Key(String kind, Object id) {}

  private final Map<Key, Integer> indexes = new HashMap<>();
  private final PushLog log;
  private final BranchLog branchLog;
  private final BranchAnalyzer branches;

  private ChangeFinder(History history, BranchAnalyzer branches) {
    this.log = history.log();
    this.branchLog = history.branches();
    this.branches = branches;
  }

  static Relation<Change> changesOf(History history, BranchAnalyzer branches) {
    ChangeFinder finder = new ChangeFinder(history, branches);
    Relation<Change> provided =
        history
            .log()
            .pushes()
            .filter(push -> push.onDefaultBranch() && !push.created())
            .derive(finder::directCommitsOf)
            .plus(history.requests().merged().derive(request -> List.of(finder.of(request))));
    return provided.plus(
        CloneCommitSelector.select(history, branches, provided)
            .derive(commit -> List.of(finder.of(commit))));
  }

  /**
   * Returns the direct commits in a push to the default branch. If the push contains a pull
   * request's merge commit, the commits before it are taken to be part of that merge and are left
   * out.
   */
  private List<Change> directCommitsOf(BranchPush push) {
    List<Change> changes = new ArrayList<>();
    for (Commit commit : push.commits()) {
      if (branches.isMergeCommit(commit.sha())) {
        changes.clear();
      } else if (isDirectCommit(commit) && isNewOnDefaultBranch(commit, push)) {
        changes.add(of(commit));
      }
    }
    return changes;
  }

  private boolean isNewOnDefaultBranch(Commit commit, BranchPush push) {
    return log.listing(commit.sha()).stream()
        .filter(BranchPush::onDefaultBranch)
        .limit(1)
        .anyMatch(push::equals);
  }

  /**
   * Returns whether a commit can be a change of its own. Merge commits cannot. Neither can a commit
   * that refers to a pull request by number, unless the commit is a revert.
   */
  private boolean isDirectCommit(Commit commit) {
    boolean namesRequest = !commit.mentions().pullRequestNumbers().isEmpty();
    boolean isRevert = !commit.mentions().revertedTitle().isEmpty();
    return !branchLog.isMerge(commit) && (!namesRequest || isRevert);
  }

  private Change of(Commit commit) {
    int index = indexOf(new Key(commit.origin().source(), commit.sha()));
    return new Change(index, null, List.of(commit), commit.paths(), /* isPromotion= */ false);
  }

  private Change of(PullRequestHistory request) {
    String head = request.latest().headSha();
    List<Commit> cameWithMerge = new ArrayList<>();
    for (BranchPush push :
        request.sha().isEmpty() ? List.<BranchPush>of() : log.listing(request.sha())) {
      for (Commit commit : branches.cameWithMerge(request.sha(), push)) {
        if (log.isFirstSeen(commit, push)) {
          cameWithMerge.add(commit);
        }
      }
    }
    List<Commit> ownCommits =
        Stream.concat(branches.commitsOf(request), cameWithMerge.stream()).toList();
    // A true merge lists the branch's own commits. A rebase or squash lists new commits.
    boolean listsBranch =
        !head.equals(request.sha())
            && cameWithMerge.stream().anyMatch(commit -> commit.sha().equals(head));
    // A fast-forward creates no commit, so all of the branch's commits land unchanged.
    List<Commit> landed = head.equals(request.sha()) ? ownCommits : cameWithMerge;
    List<String> paths =
        pathsOf(
            Stream.concat(
                listsBranch ? Stream.empty() : landed.stream(),
                Stream.ofNullable(log.commit(request.sha()))));
    return new Change(
        indexOf(new Key("pull request", request.latest().number())),
        request,
        List.copyOf(ownCommits),
        List.copyOf(paths.isEmpty() ? pathsOf(ownCommits.stream()) : paths),
        branches.isPromotion(request));
  }

  /**
   * Returns the {@link Change#index index} of a change, assigning the next free number on first
   * use. The index stays the same when the pull request or its commits are updated.
   */
  private int indexOf(Key key) {
    return indexes.computeIfAbsent(key, unused -> indexes.size());
  }

  private static List<String> pathsOf(Stream<Commit> commits) {
    return commits.flatMap(commit -> commit.paths().stream()).distinct().toList();
  }
}
