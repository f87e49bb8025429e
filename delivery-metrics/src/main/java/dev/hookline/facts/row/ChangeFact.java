package dev.hookline.facts.row;

import dev.hookline.facts.review.LeadTime;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A merged pull request or a direct commit: a row of {@code fact_changes}.
 *
 * @param number number of the pull request; null for a commit
 * @param sha commit that the merge or push made; empty if unknown
 * @param services all services that the change belongs to
 * @param issueKeys issues that the change names
 * @param firstCommitAt when its first commit was written; null if unknown
 * @param mergedAt when the pull request was merged, or the commit was pushed
 * @param counted whether the change counts for the lead time
 * @param whyNot the reason if it does not
 */
public record ChangeFact(
    String org,
    RepositoryRef repository,
    Ids ids,
    @Nullable Long number,
    String sha,
    String title,
    Authorship author,
    List<String> services,
    List<String> issueKeys,
    @Nullable Instant firstCommitAt,
    Instant mergedAt,
    FirstDeployment deployment,
    LeadTime leadTime,
    Liveness liveness,
    boolean counted,
    @Nullable String whyNot)
    implements Fact {

  /**
   * How the provider, the events and other rows refer to a change.
   *
   * @param kind {@code pull request} or {@code commit}
   * @param id the provider's id of the pull request, or the sha of the commit
   * @param changeKey {@code source:repo_id:number}, or {@code source:repo_id:sha} for a commit
   * @param entityId {@code entity_id} of its events; empty for a commit
   * @param url its page; empty if unknown
   */
  public record Ids(String kind, String id, String changeKey, String entityId, String url) {}

  /**
   * Whether a change is live, waiting to be deployed, or reverted.
   *
   * @param deploymentKeys for each of its services, the first deployment that contains it
   * @param liveServices services that run it now
   * @param pendingServices services that have yet to deploy it; empty if it is reverted or its
   *     repository is archived
   * @param isLive whether a service runs it now
   * @param isCertainlyLive whether it is live, and none of the {@code liveServices} is a guess
   * @param revertedAt when its revert was merged; null if it has no revert, or the revert was
   *     reverted too
   * @param revertedBy {@code change_key} of that revert
   * @param failed whether a deployment that delivered it failed
   */
  public record Liveness(
      List<String> deploymentKeys,
      List<String> liveServices,
      List<String> pendingServices,
      boolean isLive,
      boolean isCertainlyLive,
      @Nullable Instant revertedAt,
      @Nullable String revertedBy,
      boolean failed) {}
}
