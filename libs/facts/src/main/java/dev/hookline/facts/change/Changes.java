package dev.hookline.facts.change;

import dev.hookline.facts.graph.BranchPush;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.model.Commit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changes of a repository, and the commits that deliver them. */
public final class Changes {
  private final History history;
  private final Branches branches;
  private final List<Change> all = new ArrayList<>();
  private final Map<String, Change> byNumber = new HashMap<>();
  private final Map<String, Change> byCommit = new HashMap<>();
  private final Map<String, List<Change>> byHead = new HashMap<>();
  private final Map<String, Change> squashesBySubject = new HashMap<>();
  private final int[][] deliveredByIndex;
  private final PathIndex pathIndex;

  /** Finds the changes in a history. */
  public Changes(History history) {
    this.history = history;
    this.branches = new Branches(history);
    Map<String, List<Commit>> cameWithMerge = new HashMap<>();
    Set<String> onDefaultBranch = new HashSet<>();
    for (BranchPush push : history.log().pushes()) {
      readPush(push, cameWithMerge, onDefaultBranch);
    }
    for (PullRequestHistory request : history.merged()) {
      addRequest(request, cameWithMerge.getOrDefault(request.sha(), List.of()));
    }
    GitChanges.select(history, all).forEach(this::addFromGit);
    Map<String, List<Change>> deliveredBy = new HashMap<>();
    for (Change change : all) {
      if (!change.isPromotion()) {
        change.commits().forEach(commit -> byCommit.putIfAbsent(commit.sha(), change));
      }
      // A promotion by fast-forward has the merge commit of the last change that it moves.
      byCommit.merge(change.sha(), change, (known, next) -> next.isPromotion() ? known : next);
      add(deliveredBy, change.sha(), change);
    }
    for (Commit commit : history.log().commits().values()) {
      originalsOf(commit).forEach(original -> add(deliveredBy, commit.sha(), original));
    }
    deliveredByIndex =
        history.graph().hashes().stream()
            .map(sha -> deliveredBy.getOrDefault(sha, List.of()))
            .map(list -> list.stream().mapToInt(Change::index).toArray())
            .toArray(int[][]::new);
    pathIndex = new PathIndex(all);
    for (Change change : all) {
      if (!change.isPromotion() && isBackport(change)) {
        change.exclude("backport");
      }
    }
  }

  /** Returns the history that they are from. */
  public History history() {
    return history;
  }

  /**
   * Returns the direct commits, the merged pull requests and the clone's commits, each oldest
   * first.
   */
  public List<Change> all() {
    return all;
  }

  /**
   * Visits the indexes of the changes whose merge commit this is, or that it is a cherry-pick of.
   */
  public void visitDeliveredBy(int commitIndex, IntConsumer visitor) {
    for (int change : deliveredByIndex[commitIndex]) {
      visitor.accept(change);
    }
  }

  /**
   * Returns the indexes of the changes that touch one of some directories, each ending in a slash.
   * One whose files are unknown does. Without directories, all do.
   */
  public BitSet touching(List<String> directories) {
    BitSet found = new BitSet();
    found.set(0, directories.isEmpty() ? all.size() : 0);
    directories.forEach(directory -> pathIndex.addTouching(directory, found));
    return found;
  }

  /** Returns the merged pull requests with this final head. */
  public List<Change> withHead(String sha) {
    return byHead.getOrDefault(sha, List.of());
  }

  /** Returns the commits that were first pushed to the branch of a pull request. */
  public List<Commit> branchCommits(PullRequestHistory request) {
    return branches.commitsOf(request).toList();
  }

  @Nullable Change withNumber(String number) {
    return byNumber.get(number);
  }

  @Nullable Change withCommit(String hash) {
    return byCommit.get(history.graph().expand(hash));
  }

  /** Returns the change that a revert of a commit takes back. For a merge, that is its last one. */
  @Nullable Change revertedWith(String hash) {
    Change change = withCommit(hash);
    List<String> parents = history.git().parents(history.graph().expand(hash));
    return change == null && parents.size() > 1 ? byCommit.get(parents.get(1)) : change;
  }

  private void addFromGit(Commit commit) {
    Change change = new Change(all.size(), null, List.of(commit), commit.paths());
    all.add(change);
    if (commit.onDefaultBranch() && !commit.mentions().pullRequestNumbers().isEmpty()) {
      squashesBySubject.putIfAbsent(commit.subject(), change);
    }
  }

  /** Cuts a push after each merge commit. What follows the last one may be direct commits. */
  private void readPush(
      BranchPush push, Map<String, List<Commit>> cameWithMerge, Set<String> onDefaultBranch) {
    Set<String> firstSeen = push.firstSeen().stream().map(Commit::sha).collect(Collectors.toSet());
    List<Commit> run = new ArrayList<>();
    for (Commit commit : push.commits()) {
      run.add(commit);
      if (branches.isMergeCommit(commit.sha())) {
        for (Commit merged : run) {
          if (firstSeen.contains(merged.sha())) {
            add(cameWithMerge, commit.sha(), merged);
          }
          if (push.onDefaultBranch()) {
            onDefaultBranch.add(merged.sha());
          }
        }
        run.clear();
      }
    }
    for (Commit commit : run) {
      if (push.onDefaultBranch()
          && onDefaultBranch.add(commit.sha())
          && !push.created()
          && (commit.mentions().pullRequestNumbers().isEmpty()
              || !commit.mentions().revertedTitle().isEmpty())
          && !commit.subject().startsWith("Merge ")) {
        all.add(new Change(all.size(), null, List.of(commit), commit.paths()));
      }
    }
  }

  private void addRequest(PullRequestHistory request, List<Commit> cameWithMerge) {
    String head = request.latest().headSha();
    List<Commit> own = Stream.concat(branches.commitsOf(request), cameWithMerge.stream()).toList();
    // A true merge lists the branch's own commits. A rebase or squash lists new ones.
    boolean listsBranch =
        !head.equals(request.sha()) && cameWithMerge.stream().anyMatch(c -> c.sha().equals(head));
    // A fast-forward makes no commit, so all of the branch's commits arrive as they are.
    List<Commit> landed = head.equals(request.sha()) ? own : cameWithMerge;
    List<String> paths =
        pathsOf(
            Stream.concat(
                listsBranch ? Stream.empty() : landed.stream(),
                Stream.ofNullable(history.log().commits().get(request.sha()))));
    Change change =
        new Change(all.size(), request, own, paths.isEmpty() ? pathsOf(own.stream()) : paths);
    if (branches.isPromotion(request)) {
      change.exclude("promotion");
    }
    all.add(change);
    byNumber.put(Long.toString(request.latest().number()), change);
    add(byHead, head, change);
  }

  /** Returns the changes that a commit is a cherry-pick of. */
  private List<Change> originalsOf(Commit commit) {
    List<Change> originals = new ArrayList<>();
    if (commit.subject().startsWith("Revert ")) {
      return originals;
    }
    for (String hash : commit.mentions().cherryPickedFrom()) {
      Change change = withCommit(hash);
      if (change != null && isWhole(change, hash)) {
        originals.add(change);
      }
    }
    if (originals.isEmpty()) {
      for (String number : commit.mentions().pullRequestNumbers()) {
        Change change = byNumber.get(number);
        if (change != null && !change.sha().equals(commit.sha()) && existedAt(change, commit)) {
          originals.add(change);
        }
      }
    }
    Change squash = squashesBySubject.get(commit.subject());
    if (originals.isEmpty()
        && squash != null
        && !commit.onDefaultBranch()
        && !squash.sha().equals(commit.sha())) {
      originals.add(squash);
    }
    return originals;
  }

  /** On GitLab, (#12) is an issue. A later merge request with that number is not meant. */
  private static boolean existedAt(Change change, Commit commit) {
    PullRequestHistory request = change.request();
    return request != null && !request.latest().createdAt().isAfter(commit.pushedAt());
  }

  private static boolean isWhole(Change change, String hash) {
    return change.sha().startsWith(hash)
        || change.commits().stream()
            .allMatch(commit -> commit.sha().startsWith(hash) || commit.sha().equals(change.sha()));
  }

  private boolean isBackport(Change change) {
    Predicate<Commit> isPicked =
        commit ->
            originalsOf(commit).stream()
                .anyMatch(
                    other ->
                        !other.base().equals(change.base())
                            || (change.isFromGit() && other.isFromGit()));
    Commit merge = history.log().commits().get(change.sha());
    List<Commit> others =
        change.commits().stream().filter(commit -> !commit.sha().equals(change.sha())).toList();
    return (merge != null && isPicked.test(merge))
        || (!others.isEmpty() && others.stream().allMatch(isPicked));
  }

  private static List<String> pathsOf(Stream<Commit> commits) {
    return commits.flatMap(commit -> commit.paths().stream()).distinct().toList();
  }

  private static <T> void add(Map<String, List<T>> index, String sha, T value) {
    if (!sha.isEmpty()) {
      index.computeIfAbsent(sha, unused -> new ArrayList<>(1)).add(value);
    }
  }
}
