package dev.hookline.reports.trace;

import dev.hookline.panels.ResultRow;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives how far a change has come on its way to production, for the search and the change's page.
 *
 * @param change the row of {@code fact_changes}, plus an {@code is_guess} column that says whether
 *     its link to a deployment is a guess; {@link ResultRow#MISSING} before the merge
 * @param pullRequest the row of {@code fact_pull_requests}; missing for a direct commit
 * @param deployments the first deployment of the change to each service, oldest first
 * @param returns for each service in which a rollback removed the change and which runs it again,
 *     the deployment that brought it back
 */
public record ChangeStatus(
    ResultRow change, ResultRow pullRequest, List<ResultRow> deployments, List<ResultRow> returns) {

  public ChangeState state() {
    if (!change.exists()) {
      return stateBeforeMerge();
    }
    if (change.has("reverted_at")) {
      return ChangeState.REVERTED;
    }
    if (liveServices().isEmpty()) {
      return deployments.isEmpty() ? ChangeState.MERGED : ChangeState.ROLLED_BACK;
    }
    return isPartlyLive() ? ChangeState.PARTLY_LIVE : ChangeState.LIVE;
  }

  private ChangeState stateBeforeMerge() {
    if (endedAt() != null) {
      return ChangeState.CLOSED;
    }
    if (pullRequest.isTrue("draft")) {
      return ChangeState.DRAFT;
    }
    if (pullRequest.has("approved_at")) {
      return ChangeState.APPROVED;
    }
    return pullRequest.has("first_review_at")
        ? ChangeState.IN_REVIEW
        : ChangeState.WAITING_FOR_REVIEW;
  }

  /**
   * Returns whether the pull request was already ready for review when its first event arrived, so
   * that earlier reviews may be unknown.
   */
  public boolean mayHaveUnseenReviews() {
    return !pullRequest.has("ready_at") && !pullRequest.isTrue("draft");
  }

  /** Returns whether the change is live in some of its services, but not in all. */
  boolean isPartlyLive() {
    return !liveServices().isEmpty()
        && !(pendingServices().isEmpty() && rolledBackServices().isEmpty());
  }

  /**
   * Returns why the change's link to a deployment is a guess, and what would make it certain.
   * Returns null if the links are certain for all services.
   */
  public @Nullable String guess() {
    if (!change.isTrue("is_guess")) {
      return null;
    }
    return pullRequest.isTrue("is_merge_guessed")
        ? GuessExplanations.ASSUMED_MERGE
        : GuessExplanations.reasonAndRemedy(deployments);
  }

  /**
   * Returns whether it is only a guess that the change is live. It is false if any deployment is
   * known for certain to contain the change, even when it is a guess which deployment shipped it
   * first.
   */
  public boolean isProbablyLive() {
    return state() == ChangeState.LIVE
        && change.isTrue("is_guess")
        && !change.isTrue("is_certainly_live");
  }

  List<String> liveServices() {
    return change.texts("live_services");
  }

  /** Returns the services that have not deployed the change yet. */
  public List<String> pendingServices() {
    return change.texts("pending_services");
  }

  /** Returns the services that deployed the change, and no longer run it. */
  public List<String> rolledBackServices() {
    return deployments.stream()
        .map(deployment -> deployment.text("service"))
        .filter(Predicate.not(liveServices()::contains))
        .toList();
  }

  /** Returns the deployment since which each of the live services runs the change, oldest first. */
  public List<ResultRow> liveDeployments() {
    Set<String> remaining = new HashSet<>(liveServices());
    return Stream.concat(returns.stream(), deployments.stream())
        .filter(deployment -> remaining.remove(deployment.text("service")))
        .sorted(Comparator.comparing(deployment -> deployment.time("live_at")))
        .toList();
  }

  /**
   * Returns the row of {@code fact_changes} or, before the merge, the row of {@code
   * fact_pull_requests}. The two tables share most columns.
   */
  public ResultRow row() {
    return change.exists() ? change : pullRequest;
  }

  /**
   * Returns the start of the lead time: the time of the first commit, or the time at which the pull
   * request was opened (or the direct commit pushed) if that is earlier.
   */
  Instant startedAt() {
    ResultRow row = pullRequest.exists() ? pullRequest : change;
    String latest = pullRequest.exists() ? "created_at" : "merged_at";
    return Collections.min(List.of(row.time("first_commit_at", latest), row.time(latest)));
  }

  /** Returns when the change was merged, pushed or closed; null while it is open. */
  @Nullable Instant endedAt() {
    if (change.exists()) {
      return change.time("merged_at");
    }
    boolean isOpen = pullRequest.text("state").equals("open");
    return isOpen ? null : pullRequest.time("closed_at", "created_at");
  }

  /** Returns "merged", or "pushed" for a direct commit. */
  public String mergeVerb() {
    return pullRequest.exists() ? "merged" : "pushed";
  }
}
