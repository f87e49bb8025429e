package dev.hookline.facts.change;

import dev.hookline.facts.change.Change.NamedRequest;
import dev.hookline.facts.graph.BranchLog;
import dev.hookline.facts.graph.BranchPush;
import dev.hookline.facts.graph.CloneObjects;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.graph.PushLog;
import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import dev.hookline.model.Issue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the changes among the pushes, the pull requests and the imported clone of a repository. */
final class ChangeFinder {
  private record Key(String kind, Object id) {}

  /** The subject of a squash at Azure DevOps or Bitbucket. */
  private static final Pattern SQUASH_SUBJECT =
      Pattern.compile("^(Merged PR |Pull request #)\\d+: |\\(pull request #\\d+\\)");

  private static final Duration MAX_SQUASH_TO_MERGE = Duration.ofSeconds(10);
  private static final int RECENT_COMMITS = 20;

  private final Map<Key, Integer> indexes = new HashMap<>();
  private final PushLog log;
  private final BranchLog branchLog;
  private final BranchAnalyzer branches;
  private final Index<String, PullRequestHistory> requestsByNumber;
  private final Index<String, Issue> issuesByKey;

  private ChangeFinder(History history, BranchAnalyzer branches) {
    this.log = history.log();
    this.branchLog = history.branches();
    this.branches = branches;
    this.requestsByNumber =
        history
            .requests()
            .all()
            .index(
                request -> Long.toString(request.latest().number()), PullRequestHistory.BY_MERGE);
    this.issuesByKey =
        history
            .repository()
            .relation(Issue.class)
            .index(Issue::issueKey, Comparator.comparingLong(Issue::id));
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
    Supplier<List<Commit>> cloned =
        CloneCommitSelector.select(history, branches, provided)
            .sorted(Comparator.comparing(Commit::pushedAt).thenComparing(Commit::sha));
    return provided.plus(history.flow().compute(() -> finder.ofClone(cloned.get(), history.git())));
  }

  /**
   * Returns a change for each commit of a clone, which must be sorted oldest first. While most
   * recent commits are squashes, the others are treated as squashes too. Otherwise a few direct
   * commits, such as the version bump just before each tag, would decide the lead time.
   */
  private List<Change> ofClone(List<Commit> commits, CloneObjects git) {
    Map<String, Instant> mergedAt = new HashMap<>();
    for (Commit merge : git.commits().values()) {
      merge.parents().stream().skip(1).forEach(sha -> mergedAt.putIfAbsent(sha, merge.pushedAt()));
    }
    List<Change> changes = new ArrayList<>();
    int recentSquashes = 0; // One bit for each of the last commits by people.
    for (Commit commit : commits) {
      // GitLab adds no number, but writes a squash just before it merges it.
      Instant merged = mergedAt.getOrDefault(commit.sha(), Instant.MAX);
      boolean isSquash =
          namedRequest(commit) == NamedRequest.UNSEEN
              || SQUASH_SUBJECT.matcher(commit.subject()).find()
              || merged.isBefore(commit.authoredAt().plus(MAX_SQUASH_TO_MERGE));
      if (!commit.authorIsBot()) {
        recentSquashes = (2 * recentSquashes + (isSquash ? 1 : 0)) % (1 << RECENT_COMMITS);
      }
      boolean isUnseen = isSquash || Integer.bitCount(recentSquashes) > RECENT_COMMITS / 2;
      changes.add(of(commit, isUnseen ? NamedRequest.UNSEEN : NamedRequest.NONE));
    }
    return changes;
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
        changes.add(of(commit, namedRequest(commit)));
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
   * with the number of a merged pull request whose merge commit is unknown, unless it is a revert.
   */
  private boolean isDirectCommit(Commit commit) {
    boolean isRevert = !commit.mentions().revertedTitle().isEmpty();
    return !branchLog.isMerge(commit)
        && (isRevert
            || numbersIn(commit)
                .flatMap(requestsByNumber::stream)
                .noneMatch(this::lacksMergeCommit));
  }

  private boolean lacksMergeCommit(PullRequestHistory request) {
    return request.mergedAt() != null
        && (request.sha().isEmpty() || log.commit(request.sha()) == null);
  }

  private NamedRequest namedRequest(Commit commit) {
    List<String> numbers =
        numbersIn(commit).filter(number -> issuesByKey.first("#" + number) == null).toList();
    if (numbers.isEmpty()) {
      return NamedRequest.NONE;
    }
    return numbers.stream().allMatch(number -> requestsByNumber.first(number) != null)
        ? NamedRequest.KNOWN
        : NamedRequest.UNSEEN;
  }

  /** Returns the numbers that may be pull requests. At GitLab, {@code #12} is always an issue. */
  private static Stream<String> numbersIn(Commit commit) {
    return commit.origin().source().equals("gitlab")
        ? Stream.empty()
        : commit.mentions().pullRequestNumbers().stream();
  }

  private Change of(Commit commit, NamedRequest named) {
    int index = indexOf(new Key(commit.origin().source(), commit.sha()));
    return new Change(
        index, null, List.of(commit), commit.paths(), /* isPromotion= */ false, named);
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
        branches.isPromotion(request),
        NamedRequest.NONE);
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
