package dev.hookline.provider.github;

import dev.hookline.provider.Actor;
import dev.hookline.provider.Metric;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes what GitHub events add to the hourly activity counts, as defined in
 * docs/reference/events.md#hourly-activity-per-person.
 */
final class GitHubCredits {
  /**
   * The path of a pull request's {@code merged} flag. The flag is meaningful only for the {@code
   * closed} action, and review events lack it.
   */
  static final String MERGED = "pull_request.merged";

  private static final String AUTHOR = "pull_request.user";
  private static final String REVIEWER = "review.user";
  private static final String COMMENTER = "comment.user";
  private static final String REPORTER = "issue.user";
  private static final String SUBMITTED_AT = "review.submitted_at";
  private static final String PULL_REQUEST_CREATED_AT = "pull_request.created_at";

  private GitHubCredits() {}

  /** Returns the payload paths that {@link #read} needs for an event type. */
  static List<String> paths(String eventType) {
    List<String> paths = new ArrayList<>();
    switch (eventType) {
      case "pull_request" -> {
        paths.add(MERGED);
        paths.addAll(GitHubAccounts.paths(AUTHOR));
      }
      case "pull_request_review" -> {
        paths.addAll(List.of(SUBMITTED_AT, PULL_REQUEST_CREATED_AT));
        paths.addAll(GitHubAccounts.paths(AUTHOR));
        paths.addAll(GitHubAccounts.paths(REVIEWER));
      }
      case "pull_request_review_comment" -> paths.addAll(GitHubAccounts.paths(COMMENTER));
      case "issues" -> paths.addAll(GitHubAccounts.paths(REPORTER));
      default -> {}
    }
    return paths;
  }

  /** Returns what an event adds to the hourly activity counts, and for whom. */
  static Credit read(String eventType, String action, Actor sender, Fields fields) {
    return switch (eventType + "/" + action) {
      case "pull_request/opened" -> countOne(author(fields), Metric.PR_OPENED);
      case "pull_request/closed" ->
          countOne(
              author(fields), fields.isTrue(MERGED) ? Metric.PR_MERGED : Metric.PR_CLOSED_UNMERGED);
      case "pull_request_review/submitted" -> review(fields);
      case "pull_request_review_comment/created" ->
          countOne(GitHubAccounts.read(fields, COMMENTER), Metric.REVIEW_COMMENTS);
      case "issues/opened" ->
          countOne(GitHubAccounts.read(fields, REPORTER), Metric.ISSUES_CREATED);
      case "issues/closed" -> countOne(sender, Metric.ISSUES_RESOLVED);
      default -> Credit.NOTHING;
    };
  }

  private static Credit review(Fields fields) {
    Actor reviewer = GitHubAccounts.read(fields, REVIEWER);
    Map<Metric, Long> counts = new EnumMap<>(Metric.class);
    counts.put(Metric.REVIEWS, 1L);
    if (reviewer.isPerson() && !reviewer.id().equals(author(fields).id())) {
      latencyMs(fields)
          .ifPresent(
              latency -> {
                counts.put(Metric.REVIEW_LATENCY_MS, latency);
                counts.put(Metric.REVIEW_LATENCY_COUNT, 1L);
              });
    }
    return Credit.to(reviewer, counts);
  }

  private static Optional<Long> latencyMs(Fields fields) {
    Optional<Instant> created =
        Timestamps.read(fields, PULL_REQUEST_CREATED_AT, ChronoUnit.SECONDS);
    Optional<Instant> submitted = Timestamps.read(fields, SUBMITTED_AT, ChronoUnit.SECONDS);
    if (created.isEmpty() || submitted.isEmpty() || submitted.get().isBefore(created.get())) {
      return Optional.empty();
    }
    return Optional.of(Duration.between(created.get(), submitted.get()).toMillis());
  }

  private static Actor author(Fields fields) {
    return GitHubAccounts.read(fields, AUTHOR);
  }

  private static Credit countOne(Actor actor, Metric metric) {
    return Credit.to(actor, Map.of(metric, 1L));
  }
}
