package dev.hookline.reports.search;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.hookline.reports.trace.ChangeState;
import dev.hookline.reports.trace.LongestWait;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The matches of a search. Each list is newest first, except for the services and teams, which are
 * sorted by the length of their name. The result contains no person's name. Times are ISO 8601 in
 * UTC.
 *
 * @param truncated whether a list has more matches than {@link Search#MAX_RESULTS}
 * @param message says why no change was found; null if a change was found, or if the search was for
 *     something else, such as a deployment
 * @param progress null unless the search was for an issue that has changes
 */
public record SearchResult(
    String query,
    boolean truncated,
    @Nullable String message,
    @Nullable Progress progress,
    List<Subject> subjects,
    List<Issue> issues,
    List<Change> changes,
    List<Deployment> deployments,
    List<Incident> incidents,
    List<Delivery> deliveries) {

  /**
   * A service or a team whose name matches the search. {@code kind} is {@code service} or {@code
   * team}, which is also the URL parameter with which the web page filters by the name.
   */
  public record Subject(String kind, String name) {}

  /**
   * How far an issue is, counting the changes of its children and grandchildren.
   *
   * @param summary as on the issue's page, such as "55 of its 60 changes are live."
   */
  @JsonNaming(SnakeCaseStrategy.class)
  public record Progress(String key, String title, String summary, List<String> changeKeys) {}

  /** An issue, with a key such as SHOP-12 or acme/shop#12. */
  @JsonNaming(SnakeCaseStrategy.class)
  public record Issue(String key, String title, String status, String url, String createdAt) {}

  /**
   * A pull request or a direct commit.
   *
   * @param key its change_key
   * @param name such as acme/shop#12 or acme/shop@0123abc
   * @param since when the change entered its current state; null if that is unknown
   * @param summary the state in words, with its services and times
   * @param guess why its deployment is a guess, and what would make it certain; null if it is
   *     certain
   * @param probablyLive whether the state is "live" only by a guess, because no deployment is known
   *     for certain to contain the change
   * @param revertedBy the key of its revert; null if there is none
   * @param longestWait null if the change never waited
   */
  @JsonNaming(SnakeCaseStrategy.class)
  public record Change(
      String key,
      String name,
      String title,
      String url,
      List<String> issueKeys,
      ChangeState state,
      @Nullable String since,
      String summary,
      @Nullable String guess,
      boolean probablyLive,
      List<Live> live,
      List<String> pendingServices,
      @Nullable String revertedBy,
      @Nullable LongestWait longestWait) {}

  /** A service in which a change is live, with the first deployment that contained the change. */
  @JsonNaming(SnakeCaseStrategy.class)
  public record Live(String service, String since, String deploymentKey) {}

  /**
   * A deployment.
   *
   * @param at when it succeeded, or else when it was created
   */
  public record Deployment(
      String key,
      String service,
      String environment,
      @Nullable String sha,
      @Nullable String state,
      String at,
      boolean failed,
      String url) {}

  /** An incident, with a name such as SHOP-12. */
  @JsonNaming(SnakeCaseStrategy.class)
  public record Incident(
      String key,
      String name,
      String title,
      @Nullable String service,
      String openedAt,
      @Nullable String resolvedAt,
      String url) {}

  /**
   * A delivery of a webhook.
   *
   * @param key source:event_id; a conflict has the same key as the stored event
   * @param outcome stored, rejected or conflict
   * @param reason why it was rejected, such as malformed_body; null if it is stored
   */
  @JsonNaming(SnakeCaseStrategy.class)
  public record Delivery(
      String key,
      String source,
      String eventType,
      String eventId,
      String deliveryId,
      String receivedAt,
      String outcome,
      @Nullable String reason,
      String summary) {}

  public boolean foundNothing() {
    return Stream.of(subjects, issues, changes, deployments, incidents, deliveries)
        .allMatch(List::isEmpty);
  }
}
