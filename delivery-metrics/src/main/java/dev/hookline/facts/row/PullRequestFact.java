package dev.hookline.facts.row;

import dev.hookline.facts.catalog.WorkingHours;
import dev.hookline.facts.review.LeadTime;
import dev.hookline.facts.review.ReviewTurn;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pull request with its times: a row of {@code fact_pull_requests}.
 *
 * @param number number within the repository
 * @param authorId account that opened the pull request; null if the account was deleted
 * @param services all services that the pull request belongs to
 * @param issueKeys issues that the pull request names
 * @param hours the working hours of its team, or else of the organisation
 * @param counted whether the pull request counts for the lead time
 * @param whyNot the reason if it does not
 */
public record PullRequestFact(
    String org,
    RepositoryRef repository,
    Ids ids,
    long number,
    String title,
    List<String> labels,
    @Nullable String authorId,
    Authorship author,
    List<String> services,
    List<String> issueKeys,
    Branch branch,
    Lifecycle lifecycle,
    Reviews review,
    ReviewTurn turn,
    DiffSize size,
    FirstDeployment deployment,
    WorkingHours hours,
    LeadTime leadTime,
    boolean counted,
    @Nullable String whyNot)
    implements Fact {

  /**
   * How the provider and other rows refer to a pull request.
   *
   * @param id the provider's id, as in the {@code entity_id} of events
   * @param changeKey {@code source:repo_id:number}
   */
  public record Ids(long id, String changeKey, String url) {}

  /**
   * What a pull request merges, and where to.
   *
   * @param baseRef branch that it goes into
   * @param headRef its own branch
   * @param headSha last commit of its own branch
   * @param commitShas its merge commit and its own commits, at most 250
   */
  public record Branch(String baseRef, String headRef, String headSha, List<String> commitShas) {}

  /**
   * The state of a pull request, and when it began and ended.
   *
   * @param state {@code open}, {@code merged} or {@code closed}
   * @param firstCommitAt when its first commit was written; null if no push reported it
   * @param isMergeGuessed whether the merge was guessed from a commit's subject
   * @param closedAt when it was merged or closed
   */
  public record Lifecycle(
      String state,
      boolean draft,
      @Nullable Instant firstCommitAt,
      Instant createdAt,
      @Nullable Instant mergedAt,
      boolean isMergeGuessed,
      @Nullable Instant closedAt) {}

  /**
   * The reviews of a pull request by humans other than its author, up to its merge or close.
   *
   * @param readyAt when it first became ready for review; null if it never did, or that is unknown
   * @param firstReviewAt first review or comment while it was ready
   * @param reviews number of reviews, without comments
   */
  public record Reviews(@Nullable Instant readyAt, @Nullable Instant firstReviewAt, long reviews) {}

  /** Lines added, lines deleted and files changed. Each is null if unknown. */
  public record DiffSize(
      @Nullable Long additions, @Nullable Long deletions, @Nullable Long changedFiles) {}
}
