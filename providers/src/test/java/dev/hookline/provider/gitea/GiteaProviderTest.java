package dev.hookline.provider.gitea;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.model.Commit;
import dev.hookline.model.Issue;
import dev.hookline.model.PullRequest;
import dev.hookline.model.Push;
import dev.hookline.model.Release;
import dev.hookline.model.Review;
import dev.hookline.model.Tag;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.OutgoingWebhook;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the Gitea provider with shortened real deliveries of Gitea 1.25.5. Only the body of
 * Forgejo's run is written by hand.
 */
class GiteaProviderTest {
  @Test
  void aReviewHasItsSenderAndTheTimeOfTheUpdate() {
    Review review = read("pull_request_rejected.reviewed", Review.class).get(0);
    assertThat(review.state()).isEqualTo("changes_requested");
    assertThat(review.reviewerId()).isEqualTo("2");
    assertThat(review.isByAuthor()).isFalse();
    assertThat(review.submittedAt()).isEqualTo("2026-03-02T10:28:26Z");
  }

  /** The dismissal is invented. Its sender is the maintainer who has dismissed the review. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      dismissed | "requested_reviewer": {"id": 2}, "review": {"type": "pull_request_review_rejected"} | 2
      dismissed | "requested_reviewer": null, "review": {"id": 7, "user": {"id": 2}} | 2
      dismissed | "review": {} |
      edited    | "requested_reviewer": {"id": 2} |
      """)
  void aDismissalWithdrawsTheVerdictOfItsReviewer(String action, String review, String reviewer) {
    String body =
        """
        {"action": "%s", %s, "repository": {"id": 1}, "sender": {"id": 3, "login": "eve"},
         "pull_request": {"id": 1, "number": 1, "user": {"id": 1}, "updated_at": "2026-03-02T10:28:26Z"}}"""
            .formatted(action, review);
    Review rejection = read("pull_request_rejected.reviewed", Review.class).get(0);

    assertThat(Bodies.normalize("gitea", "pull_request_review", body.getBytes(UTF_8)).objects())
        .filteredOn(Review.class::isInstance)
        .map(Review.class::cast)
        .hasSize(reviewer == null ? 0 : 1)
        .allSatisfy(
            dismissal -> {
              assertThat(dismissal.reviewerId()).isEqualTo(reviewer);
              assertThat(dismissal.kind()).isEqualTo(Review.VERDICT);
              assertThat(dismissal.state()).isEqualTo("dismissed");
              assertThat(dismissal.submittedAt()).isAfter(rejection.submittedAt());
            });
  }

  @Test
  void aCommentCountsUnlessAWorkflowWroteIt() {
    assertThat(read("issue_comment.created", Review.class))
        .extracting(Review::reviewerIsBot)
        .containsExactly(false);
    assertThat(read("issue_comment.created", Review.class, "bob", "gitea-actions"))
        .extracting(Review::reviewerIsBot)
        .containsExactly(true);
  }

  @Test
  void theBaseOfAMergeIsNotItsMergeCommit() {
    PullRequest merged = read("pull_request.closed", PullRequest.class).get(0);
    assertThat(merged.mergeCommitSha()).startsWith("667d2");
    assertThat(merged.baseSha()).startsWith("8660e");
  }

  @Test
  void aPushCountsAllCommitsAndListsTheNewest() {
    assertThat(read("push.truncated", Push.class).get(0).commitCount()).isEqualTo(12);
    assertThat(read("push.truncated", Commit.class))
        .extracting(Commit::subject)
        .hasSize(5)
        .startsWith("Add long-7")
        .endsWith("Add long-11");
  }

  @Test
  void anAnnotatedTagNamesItsCommit() {
    assertThat(read("push.tag", Tag.class).get(0).sha()).startsWith("7532e");
  }

  @Test
  void aReleaseOfAnOldTagIsPublishedAtItsReceiptAndAnEditKeepsThat() {
    Release release = read("release.published", Release.class).get(0);
    Release edited =
        read("release.published", Release.class, "\"published\"", "\"updated\"").get(0);
    assertThat(release.publishedAt()).isEqualTo(Bodies.RECEIVED);
    assertThat(release.isFirstEdit()).isFalse();
    assertThat(edited.isFirstEdit()).as("it has a row of its own").isTrue();
    assertThat(
            read("release.published", Release.class, "10:30:18", "11:59:58").get(0).publishedAt())
        .isEqualTo("2026-03-02T11:59:58Z");
    assertThat(read("release.published", Release.class, "\"draft\":false", "\"draft\":true"))
        .isEmpty();
  }

  @Test
  void anIssueHasItsLabels() {
    assertThat(read("issues.opened", Issue.class).get(0).labels()).containsExactly("incident");
  }

  @Test
  void aRunCountsWhenItHasFinished() {
    assertThat(read("workflow_run.requested", WorkflowRun.class)).isEmpty();
    Map.of("workflow_run.completed", "success", "action_run_failure.written", "failure")
        .forEach(
            (name, conclusion) -> {
              WorkflowRun run = read(name, WorkflowRun.class).get(0);
              assertThat(run.status()).isEqualTo("completed");
              assertThat(run.conclusion()).isEqualTo(conclusion);
              assertThat(Duration.between(run.startedAt(), run.updatedAt())).hasSeconds(4);
            });
  }

  @Test
  void aJobThatEndsWithoutARunnerHasNoStart() {
    assertThat(
            read("workflow_job.queued", WorkflowJob.class, "queued", "completed")
                .get(0)
                .startedAt())
        .isNull();
  }

  @Test
  void aReplayWithANewDeliveryIdIsTheSameEvent() {
    assertThat(eventId("d-1", "push.tag"))
        .isEqualTo(eventId("d-2", "push.tag"))
        .isNotEqualTo(eventId("d-1", "push.truncated"));
  }

  @Test
  void aReviewOfNoPullRequestIsRejectedWithTheReason() {
    WebhookRecord record =
        Bodies.record("gitea", "pull_request_approved", "{\"pull_request\":7}".getBytes(UTF_8));
    assertThat(Bodies.unreadable(Bodies.NORMALIZER.normalize(record, 0, 0)).toString())
        .contains("'pull_request'", "must be an object");
  }

  private static String eventId(String deliveryId, String name) {
    return new GiteaProvider()
        .eventId(
            new OutgoingWebhook(
                "push", deliveryId, "", Bodies.own("gitea/" + name), Bodies.RECEIVED));
  }

  private static <T> List<T> read(String name, Class<T> type) {
    return read(name, type, "", "");
  }

  private static <T> List<T> read(String name, Class<T> type, String text, String replacement) {
    String body = new String(Bodies.own("gitea/" + name), UTF_8).replace(text, replacement);
    return Bodies.normalize("gitea", name.substring(0, name.indexOf('.')), body.getBytes(UTF_8))
        .objects()
        .stream()
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }
}
