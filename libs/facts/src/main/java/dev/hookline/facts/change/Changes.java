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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changes of a repository, and the commits that deliver them. */
public final class Changes {
  private final History history;
  private final Branches branches;
  private final List<Change> all = new ArrayList<>();
  private final Map<String, Change> byNumber = new HashMap<>();
  private final Map<String, Change> byCommit = new HashMap<>();
  private final Map<List<String>, List<Commit>> landedByBranchAndMerge = new HashMap<>();
  private final Copies copies;

  /** The changes that commit i delivers start at {@code delivered[firstDelivered[i]]}. */
  private final int[] delivered;

  private final int[] firstDelivered;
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
    for (Commit commit : GitChanges.select(history, all)) {
      all.add(new Change(all.size(), null, List.of(commit), commit.paths()));
    }
    for (Change change : all) {
      if (!change.isPromotion()) {
        change.commits().forEach(commit -> byCommit.putIfAbsent(commit.sha(), change));
      }
      // A promotion by fast-forward has the merge commit of the last change that it moves.
      byCommit.merge(change.sha(), change, (known, next) -> next.isPromotion() ? known : next);
    }
    copies = new Copies(this);
    List<String> hashes = history.graph().hashes();
    firstDelivered = new int[hashes.size() + 1];
    delivered = indexDeliveries(hashes);
    pathIndex = new PathIndex(all);
    for (Change change : all) {
      if (!originalsOf(change).isEmpty()) {
        change.exclude("backport");
      }
    }
  }

  /** Returns the history of the repository. */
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
   * Visits the indexes of the changes that a commit delivers. A commit delivers a change if it is
   * the merge commit, the final head or a copy of that change.
   */
  public void visitDeliveredBy(int commitIndex, IntConsumer visitor) {
    for (int i = firstDelivered[commitIndex]; i < firstDelivered[commitIndex + 1]; i++) {
      visitor.accept(delivered[i]);
    }
  }

  /**
   * Returns the indexes of the changes that touch one of some directories, each ending in a slash.
   * A change whose files are unknown touches all directories. An empty list of directories selects
   * all changes.
   */
  public BitSet touching(List<String> directories) {
    BitSet found = new BitSet();
    found.set(0, directories.isEmpty() ? all.size() : 0);
    directories.forEach(directory -> pathIndex.addTouching(directory, found));
    return found;
  }

  /** Returns the changes that a backport copies; empty if the change is no backport. */
  public List<Change> originalsOf(Change change) {
    return change.isPromotion() ? List.of() : copies.originalsOf(change);
  }

  /** Returns the commits that were first pushed to the branch of a pull request. */
  public List<Commit> branchCommits(PullRequestHistory request) {
    return branches.commitsOf(request).toList();
  }

  /** Returns the commits that a pull request added to its base, without merges. */
  List<Commit> landedCommits(Change change) {
    return landedByBranchAndMerge.getOrDefault(List.of(change.base(), change.sha()), List.of());
  }

  @Nullable Change withNumber(String number) {
    return byNumber.get(number);
  }

  @Nullable Change withCommit(String hash) {
    return byCommit.get(history.graph().expand(hash));
  }

  /**
   * Returns the change that a revert of a commit takes back. A merge stands for its second parent.
   */
  @Nullable Change revertedWith(String hash) {
    Change change = withCommit(hash);
    List<String> parents = history.git().parents(history.graph().expand(hash));
    return change == null && parents.size() > 1 ? byCommit.get(parents.get(1)) : change;
  }

  /** Returns the indexes of the changes that the commits deliver, and fills firstDelivered. */
  private int[] indexDeliveries(List<String> hashes) {
    Map<String, List<Change>> deliveredBy = new HashMap<>();
    for (Change change : all) {
      PullRequestHistory request = change.request();
      // A guessed merge commit leads to the head by a guessed edge.
      if (request == null || !request.isShaGuessed()) {
        addToIndex(deliveredBy, change.sha(), change);
      }
      // The head of a promotion is the tip of another branch, which may be live long before.
      if (request != null && !change.isPromotion()) {
        addToIndex(deliveredBy, request.latest().headSha(), change);
      }
    }
    IntStream.Builder indexes = IntStream.builder();
    for (int i = 0; i < hashes.size(); i++) {
      String sha = hashes.get(i);
      Commit commit = history.log().commits().getOrDefault(sha, history.log().imported().get(sha));
      if (commit != null) {
        copies.originalsOf(commit).forEach(original -> addToIndex(deliveredBy, sha, original));
      }
      List<Change> changes = deliveredBy.getOrDefault(sha, List.of());
      changes.forEach(change -> indexes.add(change.index()));
      firstDelivered[i + 1] = firstDelivered[i] + changes.size();
    }
    return indexes.build().toArray();
  }

  /**
   * Cuts a push after each merge commit. The commits after the last merge commit may be direct
   * commits.
   */
  private void readPush(
      BranchPush push, Map<String, List<Commit>> cameWithMerge, Set<String> onDefaultBranch) {
    Set<String> firstSeen = push.firstSeen().stream().map(Commit::sha).collect(Collectors.toSet());
    List<Commit> sinceLastMerge = new ArrayList<>();
    for (Commit commit : push.commits()) {
      sinceLastMerge.add(commit);
      if (branches.isMergeCommit(commit.sha())) {
        for (Commit merged : sinceLastMerge) {
          if (firstSeen.contains(merged.sha())) {
            addToIndex(cameWithMerge, commit.sha(), merged);
          }
          if (push.onDefaultBranch()) {
            onDefaultBranch.add(merged.sha());
          }
        }
        landedByBranchAndMerge.put(
            List.of(push.branch(), commit.sha()),
            sinceLastMerge.stream()
                .filter(landed -> !landed.subject().startsWith("Merge "))
                .toList());
        sinceLastMerge.clear();
      }
    }
    for (Commit commit : sinceLastMerge) {
      boolean isNewOnDefaultBranch = push.onDefaultBranch() && onDefaultBranch.add(commit.sha());
      if (isNewOnDefaultBranch && !push.created() && isDirectCommit(commit)) {
        all.add(new Change(all.size(), null, List.of(commit), commit.paths()));
      }
    }
  }

  /** A merge is no change. Neither is a commit that names its pull request, except for a revert. */
  private static boolean isDirectCommit(Commit commit) {
    boolean namesRequest = !commit.mentions().pullRequestNumbers().isEmpty();
    boolean isRevert = !commit.mentions().revertedTitle().isEmpty();
    return !commit.subject().startsWith("Merge ") && (!namesRequest || isRevert);
  }

  private void addRequest(PullRequestHistory request, List<Commit> cameWithMerge) {
    String head = request.latest().headSha();
    List<Commit> ownCommits =
        Stream.concat(branches.commitsOf(request), cameWithMerge.stream()).toList();
    // A true merge lists the branch's own commits. A rebase or squash lists new commits.
    boolean listsBranch =
        !head.equals(request.sha())
            && cameWithMerge.stream().anyMatch(commit -> commit.sha().equals(head));
    // A fast-forward makes no commit, so all of the branch's commits arrive as they are.
    List<Commit> landed = head.equals(request.sha()) ? ownCommits : cameWithMerge;
    List<String> paths =
        pathsOf(
            Stream.concat(
                listsBranch ? Stream.empty() : landed.stream(),
                Stream.ofNullable(history.log().commits().get(request.sha()))));
    Change change =
        new Change(
            all.size(),
            request,
            ownCommits,
            paths.isEmpty() ? pathsOf(ownCommits.stream()) : paths);
    if (branches.isPromotion(request)) {
      change.exclude("promotion");
    }
    all.add(change);
    byNumber.put(Long.toString(request.latest().number()), change);
  }

  private static List<String> pathsOf(Stream<Commit> commits) {
    return commits.flatMap(commit -> commit.paths().stream()).distinct().toList();
  }

  /** Adds a value to the list of its key, unless the key is empty. */
  static <T> void addToIndex(Map<String, List<T>> index, String key, T value) {
    if (!key.isEmpty()) {
      index.computeIfAbsent(key, unused -> new ArrayList<>(1)).add(value);
    }
  }
}
