package dev.hookline.reconciler;

import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Backoff;
import java.time.Duration;
import java.time.Instant;

/**
 * All attempts of GitHub to deliver one event to one hook.
 *
 * @param eventId GitHub's GUID of the delivery
 * @param attemptId the id of the newest attempt
 * @param eventType such as {@code push}
 * @param deliveredAt time of the oldest attempt
 * @param last time of the newest attempt
 * @param attempts the number of attempts
 * @param acknowledged whether any attempt got a 2xx
 */
record GitHubDelivery(
    String eventId,
    long attemptId,
    String eventType,
    Instant deliveredAt,
    Instant last,
    int attempts,
    boolean acknowledged)
    implements HookStateStore.Entry {
  /**
   * How old a delivery must be before it can count as missed. GitHub lists deliveries with a delay,
   * and a throttled delivery may still arrive.
   */
  static final Duration GRACE = Duration.ofMinutes(10);

  private static final Backoff BACKOFF = new Backoff(GRACE, Duration.ofMinutes(320));

  static GitHubDelivery of(JsonNode attempt) {
    Instant at = time(attempt, "/delivered_at");
    return new GitHubDelivery(
        text(attempt, "/guid"),
        id(attempt, "/id"),
        text(attempt, "/event"),
        at,
        at,
        1,
        attempt.path("status_code").asInt() / 100 == 2);
  }

  GitHubDelivery withOlder(GitHubDelivery older) {
    return new GitHubDelivery(
        eventId,
        attemptId,
        eventType,
        older.deliveredAt,
        last,
        attempts + older.attempts,
        acknowledged || older.acknowledged);
  }

  /** Returns whether the backoff since the last attempt has elapsed. */
  boolean isDue(Instant now) {
    return last.plus(BACKOFF.after(attempts)).isBefore(now);
  }
}
