package dev.hookline.model;

import java.time.Instant;
import java.util.Set;

/**
 * An event in the life of a pull request, with the state after it.
 *
 * @param number number of the pull request
 * @param pullRequestId the provider's id of the pull request
 * @param at when it happened
 * @param action {@code opened}, {@code ready_for_review}, {@code converted_to_draft}, {@code
 *     closed}, {@code reopened}, {@code review_requested}, or {@code updated} for anything else
 * @param state {@code open}, {@code merged} or {@code closed}
 * @param headSha last commit of its branch
 * @param baseRef its target branch
 * @param baseSha commit of the target branch; empty if unknown
 */
public record PullRequestChange(
    Origin origin,
    long repoId,
    long number,
    long pullRequestId,
    Instant at,
    String action,
    String state,
    boolean draft,
    String headSha,
    String baseRef,
    String baseSha)
    implements RepositoryObject {
  private static final Set<String> TRANSITIONS =
      Set.of(
          "opened",
          "ready_for_review",
          "converted_to_draft",
          "closed",
          "reopened",
          "review_requested");

  public PullRequestChange {
    action = Limits.text(action);
    state = Limits.text(state);
    headSha = Limits.id(headSha);
    baseRef = Limits.id(baseRef);
    baseSha = Limits.id(baseSha);
  }

  /**
   * Creates the change for an action such as {@code closed}, given the pull request's state after
   * that action. An action that is not listed for {@link #action()} is stored as {@code updated}.
   */
  public static PullRequestChange of(PullRequest pullRequest, Instant at, String action) {
    return new PullRequestChange(
        pullRequest.origin(),
        pullRequest.repoId(),
        pullRequest.number(),
        pullRequest.id(),
        at,
        TRANSITIONS.contains(action) ? action : "updated",
        pullRequest.state(),
        pullRequest.draft(),
        pullRequest.headSha(),
        pullRequest.baseRef(),
        pullRequest.baseSha());
  }
}
