package dev.hookline.facts.graph;

import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Infers from pushes to the base branch that a pull request was merged, although no event says so.
 * Either the merge event was lost, so the pull request still looks open, or a bot pushed the change
 * and closed the pull request.
 */
final class PushedMerges {
  private static final Pattern LAST_REFERENCE = Pattern.compile("\\(([#!]\\d{1,18})\\)\\s*$");
  private static final Pattern WORD_BREAK = Pattern.compile("[\\s'()]+");

  private final PushLog log;
  private final Index<String, BranchPush> pushesByReference;
  private final Index<String, PullRequest> byMergeCommit;
  private final Index<String, PullRequest> byBranch;

  PushedMerges(Relation<PullRequest> requests, PushLog log) {
    Comparator<PullRequest> byNumber = Comparator.comparingLong(PullRequest::number);
    this.log = log;
    this.pushesByReference =
        log.pushes()
            .indexAll(
                push -> push.commits().stream().map(PushedMerges::referenceOf).toList(),
                BranchPush.ORDER);
    this.byMergeCommit = requests.indexAll(request -> List.of(request.mergeCommitSha()), byNumber);
    this.byBranch = requests.indexAll(request -> List.of(request.headRef()), byNumber);
  }

  /** Returns the pull request marked as merged if a push shows a merge, and unchanged otherwise. */
  PullRequestHistory resolve(PullRequestHistory reported) {
    Optional<PullRequestHistory> merged =
        switch (reported.latest().state()) {
          case "open" -> withPushedHead(reported).or(() -> withPushedNumber(reported));
          case "closed" -> landedByBot(reported);
          default -> Optional.empty();
        };
    return merged.orElse(reported);
  }

  private Optional<PullRequestHistory> withPushedHead(PullRequestHistory open) {
    String head = open.latest().headSha();
    return Stream.concat(
            log.listing(head).stream(),
            log.fromOrTo(head).stream().filter(push -> push.after().equals(head)))
        .filter(push -> mayHaveMerged(push, open))
        .min(BranchPush.ORDER)
        .map(push -> open.withMerge(push.at(), mergeCommitIn(push, open), /* isGuessed= */ false));
  }

  private Optional<PullRequestHistory> withPushedNumber(PullRequestHistory open) {
    String reference = referenceTo(open.latest());
    return pushesByReference.get(reference).stream()
        .filter(push -> mayHaveMerged(push, open))
        .flatMap(push -> commitsEndingWith(reference, push))
        .filter(commit -> !isOfOtherRequest(commit, open.latest()))
        .findFirst()
        .map(commit -> open.withMerge(commit.pushedAt(), commit.sha(), /* isGuessed= */ true));
  }

  private Optional<PullRequestHistory> landedByBot(PullRequestHistory closed) {
    String reference = "#" + closed.latest().number();
    return pushesByReference.get(reference).stream()
        .filter(push -> push.byBot() && push.branch().equals(closed.latest().baseRef()))
        .flatMap(push -> commitsEndingWith(reference, push))
        .findFirst()
        .map(commit -> closed.withMerge(commit.pushedAt(), commit.sha(), /* isGuessed= */ false));
  }

  /**
   * Returns whether a push could have merged a pull request. The push must go to the base branch,
   * and no later event may show the pull request as open. Without the second check, a GitLab merge
   * request with no commits would look merged, because its head is already on the base branch.
   */
  private static boolean mayHaveMerged(BranchPush push, PullRequestHistory open) {
    Instant lastSeenOpen =
        open.states().stream()
            .map(PullRequestChange::at)
            .reduce(open.latest().createdAt(), Timeline::max);
    return push.branch().equals(open.latest().baseRef()) && !push.at().isBefore(lastSeenOpen);
  }

  /**
   * Returns the hash of a pull request's merge commit in a push. This is the last commit that is
   * listed after the pull request's head and has a subject such as {@code Merge pull request #12}.
   * If there is none, the merge was a fast-forward, and the head is returned.
   */
  private static String mergeCommitIn(BranchPush push, PullRequestHistory open) {
    PullRequest request = open.latest();
    String reference = referenceTo(request);
    // A fork's branch can have the same name as the base branch.
    boolean hasOwnName = !request.headRef().equals(request.baseRef());
    int head = push.positionOf(request.headSha());
    for (int i = push.commits().size() - 1; head >= 0 && i > head; i--) {
      Commit commit = push.commits().get(i);
      List<String> words = WORD_BREAK.splitAsStream(commit.subject()).toList();
      boolean namesRequest =
          words.contains(reference) || (hasOwnName && words.contains(request.headRef()));
      if ((commit.subject().startsWith("Merge ") && namesRequest)
          || referenceOf(commit).equals(reference)) {
        return commit.sha();
      }
    }
    return request.headSha();
  }

  /**
   * Returns whether a commit that mentions a pull request's number belongs to a different pull
   * request, as its merge commit or as a commit of its branch.
   */
  private boolean isOfOtherRequest(Commit commit, PullRequest request) {
    String firstBranch = log.listing(commit.sha()).get(0).branch();
    return !byMergeCommit.get(commit.sha()).isEmpty()
        || (!firstBranch.equals(request.baseRef())
            && !firstBranch.equals(request.headRef())
            && byBranch.first(firstBranch) != null);
  }

  private static Stream<Commit> commitsEndingWith(String reference, BranchPush push) {
    return push.commits().stream().filter(commit -> referenceOf(commit).equals(reference));
  }

  /**
   * Returns how commit subjects refer to a pull request: {@code #12}, or {@code !12} at GitLab,
   * where {@code #12} means an issue.
   */
  private static String referenceTo(PullRequest request) {
    return (request.origin().source().equals("gitlab") ? "!" : "#") + request.number();
  }

  /** Returns {@code #12} for a subject that ends with {@code (#12)}; empty if there is none. */
  private static String referenceOf(Commit commit) {
    Matcher reference = LAST_REFERENCE.matcher(commit.subject());
    return reference.find() ? reference.group(1) : "";
  }
}
