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
 * Guesses which commit a branch was cut from, because the push that creates a branch lists the new
 * commits, but not their parent.
 *
 * <p>A branch is long-lived if it is the default branch or a release branch, or if pull requests
 * were merged into it. The guessed starting point of such a branch becomes an edge of the commit
 * graph. Any other branch is a topic branch and gets no such edge, because the push that merges it
 * lists its commits anyway. The starting point of a topic branch matters only if the branch itself
 * is deployed, as with a hotfix.
 */
public final class BranchStarts {

  /**
   * The evidence for guessing the starting point of a topic branch, when no event states it.
   *
   * @param at when the branch was first seen, or rewritten
   * @param baseSha the commit of its base branch at that time; empty if it is unknown
   * @param isHotfix whether the catalog's {@code hotfixes} match the name of the branch
   * @param isForMainLine whether the base is the default branch or the development branch, rather
   *     than, for example, a maintenance branch
   */
  public record UnknownStart(Instant at, String baseSha, boolean isHotfix, boolean isForMainLine) {}

  private final BranchLog branches;
  private final PullRequestIndex requests;
  private final String defaultBranch;
  private final Catalog catalog;
  private final Index<String, PullRequestChange> statesByBranch;
  private final Supplier<String> developmentBranch;

  BranchStarts(
      Dataflow flow,
      BranchLog branches,
      PullRequestIndex requests,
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
                PullRequestIndex.STATE_ORDER);
    this.developmentBranch = flow.watch(this::findDevelopmentBranch);
  }

  /**
   * Returns the development branch, from which release branches are assumed to be cut. It is the
   * non-release branch into which the most pull requests were merged.
   */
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

  /** Returns whether a push is to a long-lived branch, including a former default branch. */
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
   * Teams do not rewrite these branches, whereas they do rebase other long-lived branches, such as
   * the base of stacked pull requests.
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

  /**
   * Collects the evidence about where a topic branch starts. The base branch is taken from the
   * first pull request event for {@code branch} at or after {@code at}. Without such an event, the
   * default branch is assumed.
   */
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
