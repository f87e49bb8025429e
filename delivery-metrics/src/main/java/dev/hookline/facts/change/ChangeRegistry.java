package dev.hookline.facts.change;

import dev.hookline.facts.graph.BranchPush;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.IntLists;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.PushLog;
import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the changes of a repository, and looks them up by index, pull request number, commit or
 * directory. It also knows which changes each commit delivers when it is deployed.
 */
public final class ChangeRegistry {
  private record Delivered(String sha, int changeIndex) {}

  private final History history;
  private final BranchAnalyzer branches;
  private final Relation<Change> all;
  private final Index<Integer, Change> byIndex;
  private final Index<String, Change> byNumber;
  private final Index<String, Change> byCommit;
  private final Index<Integer, Change> backports;
  private final PathIndex pathIndex = new PathIndex();
  private final CherryPickFinder copies;

  /**
   * Maps each commit to the {@link Change#index indexes} of the changes that are deployed when that
   * commit is.
   */
  private final IntLists delivered = new IntLists();

  public ChangeRegistry(History history) {
    this.history = history;
    branches = new BranchAnalyzer(history);
    all = ChangeFinder.changesOf(history, branches);
    all.observe(pathIndex::update);
    byIndex = all.index(Change::index, Change.ORDER);
    byNumber = all.indexAll(ChangeRegistry::numberOf, Change.ORDER);
    byCommit = all.indexAll(ChangeRegistry::hashesOf, Change.ORDER);
    copies = new CherryPickFinder(this);
    backports =
        all.derive(change -> originalsOf(change).isEmpty() ? List.<Change>of() : List.of(change))
            .index(Change::index, Change.ORDER);
    indexDeliveries();
  }

  public History history() {
    return history;
  }

  public Relation<Change> all() {
    return all;
  }

  /** Returns the change with the given {@link Change#index index}. */
  public Change get(int index) {
    return byIndex.get(index).get(0);
  }

  /**
   * Returns {@code "promotion"} or {@code "backport"} if a change only carries other changes to
   * another branch, and null otherwise. The value is shown in the {@code why_not} column.
   */
  public @Nullable String whyNot(Change change) {
    if (change.isPromotion()) {
      return "promotion";
    }
    return backports.get(change.index()).isEmpty() ? null : "backport";
  }

  /**
   * Visits the {@link Change#index indexes} of the changes that a commit delivers when it is
   * deployed, not counting its ancestors. A change is delivered by its merge commit, by its final
   * head commit, and by any cherry-pick of it.
   */
  public void visitDeliveredBy(int commitIndex, IntConsumer visitor) {
    delivered.forEach(commitIndex, visitor);
  }

  /**
   * Returns the {@link Change#index indexes} of the changes that touch any of the given
   * directories, which must end in a slash. An empty list selects all changes, and a change whose
   * files are unknown touches every directory. The {@code Dataflow} does not track this lookup, so
   * it does not rerun the caller when the result changes.
   */
  public BitSet touching(List<String> directories) {
    BitSet found = new BitSet();
    (directories.isEmpty() ? List.of("") : directories)
        .forEach(directory -> pathIndex.addTouching(directory, found));
    return found;
  }

  /** Returns the original changes that a backport copies; empty if the change is not a backport. */
  public List<Change> originalsOf(Change change) {
    return change.isPromotion() ? List.of() : copies.originalsOf(change);
  }

  /**
   * Returns the commits that appeared on a pull request's branch before any other branch, without
   * the merge commits of other pull requests.
   */
  public List<Commit> branchCommits(PullRequestHistory request) {
    return branches.commitsOf(request).toList();
  }

  /** Returns the merged pull request with the given number, or null. */
  public @Nullable Change withNumber(String number) {
    return byNumber.last(number);
  }

  /** Returns the commits that a pull request added to its base branch, excluding merge commits. */
  List<Commit> landedCommits(Change change) {
    List<Commit> landed = new ArrayList<>();
    for (BranchPush push : history.log().listing(change.sha())) {
      if (push.branch().equals(change.base()) && branches.isMergeCommit(change.sha())) {
        landed = new ArrayList<>(branches.cameWithMerge(change.sha(), push));
      }
    }
    landed.removeIf(history.branches()::isMerge);
    return landed;
  }

  /**
   * Returns the changes whose merge commit, head commit or own commits include the given commit.
   */
  List<Change> naming(String sha) {
    return byCommit.get(sha);
  }

  /**
   * Returns the change that a commit belongs to, or null. If the commit is the merge commit of one
   * change and an ordinary commit of another, the former is returned. The hash may be abbreviated.
   */
  @Nullable Change withCommit(String hash) {
    String sha = history.graph().expand(hash);
    Change found = null;
    for (Change change : naming(sha)) {
      boolean isMerge = change.sha().equals(sha);
      // A fast-forwarded promotion shares its merge commit with the last change that it carries.
      if (isMerge && (found == null || !change.isPromotion())) {
        found = change;
      } else if (found == null
          && !change.isPromotion()
          && change.commits().stream().anyMatch(commit -> commit.sha().equals(sha))) {
        found = change;
      }
    }
    return found;
  }

  /**
   * Returns the change that is undone by reverting a commit, or null. If the commit is a merge
   * commit that belongs to no change, returns the change of its second parent.
   */
  @Nullable Change revertedWith(String hash) {
    Change change = withCommit(hash);
    List<String> parents = history.git().parents(history.graph().expand(hash));
    return change == null && parents.size() > 1 ? withCommit(parents.get(1)) : change;
  }

  private void indexDeliveries() {
    PushLog log = history.log();
    BitSet changedCommits = new BitSet();
    all.derive(ChangeRegistry::deliveriesOf)
        .plus(log.pushes().derive(push -> copiesAmong(log.firstSeen(push))))
        .plus(
            log.imported()
                .derive(
                    commit ->
                        log.listing(commit.sha()).isEmpty()
                            ? copiesAmong(List.of(commit))
                            : List.of()))
        .observe(
            (entry, isAdded) -> {
              int commit = history.graph().indexOf(entry.sha());
              delivered.update(commit, entry.changeIndex(), isAdded);
              changedCommits.set(commit);
            });
    history.flow().addStep(() -> history.graph().invalidate(changedCommits));
  }

  private static List<Delivered> deliveriesOf(Change change) {
    List<Delivered> entries = new ArrayList<>();
    PullRequestHistory request = change.request();
    // A guessed merge commit must not deliver the change directly, or the link would look certain.
    // It reaches the pull request's head through a guessed edge instead.
    if (request == null || !request.isShaGuessed()) {
      entries.add(new Delivered(change.sha(), change.index()));
    }
    // A promotion's head is the tip of another branch, and may have been deployed long before the
    // promotion was merged.
    if (request != null && !change.isPromotion()) {
      entries.add(new Delivered(request.latest().headSha(), change.index()));
    }
    return entries;
  }

  private List<Delivered> copiesAmong(List<Commit> commits) {
    List<Delivered> entries = new ArrayList<>();
    for (Commit commit : commits) {
      for (Change original : copies.originalsOf(commit)) {
        entries.add(new Delivered(commit.sha(), original.index()));
      }
    }
    return entries;
  }

  private static List<String> numberOf(Change change) {
    PullRequestHistory request = change.request();
    return request == null ? List.of() : List.of(Long.toString(request.latest().number()));
  }

  static List<String> hashesOf(Change change) {
    List<String> hashes = new ArrayList<>(List.of(change.sha()));
    change.commits().forEach(commit -> hashes.add(commit.sha()));
    if (change.request() != null) {
      hashes.add(change.request().latest().headSha());
    }
    return hashes;
  }
}
