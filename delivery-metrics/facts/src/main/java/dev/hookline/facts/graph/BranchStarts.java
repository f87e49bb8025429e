package dev.hookline.facts.graph;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.incremental.Dataflow;
import dev.hookline.facts.incremental.Index;
import dev.hookline.model.PullRequestChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Guesses where branches start. The push that creates a branch lists the new commits, but not the
 * commit that they follow.
 *
 * <p>A branch is long-lived if it is the default branch, is a release branch, or had pull requests
 * merged into it. Its guessed start is an edge of the graph. Any other branch is a topic branch,
 * and gets no such edge: the push that merges a topic branch tells what the merge brings. Its start
 * matters only if it is deployed itself, as a hotfix is.
 */
public final class BranchStarts {

  /**
   * What is known about a topic branch whose first parent no event names.
   *
   * @param at when the branch was first seen, or rewritten
   * @param baseSha the commit of its base branch at that time; empty if it is unknown
   * @param isHotfix whether the catalog's {@code hotfixes} match the name of the branch
   * @param isForMainLine false if its pull request goes into another branch than the default branch
   *     or the development branch, such as a branch for maintenance
   */
  public record UnknownStart(Instant at, String baseSha, boolean isHotfix, boolean isForMainLine) {}

  private final BranchLog branches;
  private final PullRequests requests;
  private final String defaultBranch;
  private final Catalog catalog;
  private final Index<String, PullRequestChange> statesByBranch;
  private final Supplier<String> developmentBranch;

  BranchStarts(
      Dataflow flow,
      BranchLog branches,
      PullRequests requests,
      String defaultBranch,
      Catalog catalog) {
    this.branches = branches;
    this.requests = requests;
    this.defaultBranch = defaultBranch;
    this.catalog = catalog;
    this.statesByBranch =
        requests
            .all()
            .indexEach(
                (request, index) ->
                    request.states().forEach(state -> index.accept(request.branch(), state)),
                PullRequests.STATE_ORDER);
    this.developmentBranch = flow.watch(this::findDevelopmentBranch);
  }

  /** Release branches are cut from the base of most merged pull requests. */
  private String findDevelopmentBranch() {
    Map<String, Integer> merges = requests.mergeCounts();
    return merges.keySet().stream()
        .filter(branch -> !catalog.releaseBranches().matches(branch))
        .max(
            Comparator.<String>comparingInt(merges::get)
                .thenComparing(defaultBranch::equals)
                .thenComparing(Comparator.reverseOrder()))
        .orElse(defaultBranch);
  }

  /** Returns whether a push is to a long-lived branch, also to a former default branch. */
  boolean isLongLived(BranchPush push) {
    return push.onDefaultBranch() || isLongLived(push.branch());
  }

  boolean isLongLived(String branch) {
    return branch.equals(defaultBranch)
        || requests.mergedInto(branch).findFirst().isPresent()
        || catalog.releaseBranches().matches(branch);
  }

  /**
   * Returns whether a push is to the default branch, the development branch or a release branch.
   * Teams do not rewrite these branches, but they do rebase the lower branch of a stack.
   */
  boolean isShared(BranchPush push) {
    return push.onDefaultBranch()
        || push.branch().equals(developmentBranch.get())
        || catalog.releaseBranches().matches(push.branch());
  }

  /** Returns the commit that a push's branch was probably cut from; empty if it is not known. */
  String guessStart(BranchPush push) {
    if (push.onDefaultBranch() || push.branch().equals(defaultBranch)) {
      return "";
    }
    if (catalog.releaseBranches().matches(push.branch())) {
      return branches.tip(developmentBranch.get(), push.at());
    }
    return unknownStart(push.branch(), push.at()).baseSha();
  }

  /** The base is named by the next event of the branch's pull request, or is the default branch. */
  UnknownStart unknownStart(String branch, Instant at) {
    Optional<PullRequestChange> next =
        statesByBranch.from(branch, state -> !state.at().isBefore(at)).findFirst();
    String base = next.map(PullRequestChange::baseRef).orElse(defaultBranch);
    String baseSha = next.map(PullRequestChange::baseSha).orElse("");
    return new UnknownStart(
        at,
        baseSha.isEmpty() ? branches.tip(base, at) : baseSha,
        catalog.hotfixes().matches(branch),
        base.equals(defaultBranch) || base.equals(developmentBranch.get()));
  }
}
