package dev.hookline.panels;

import dev.hookline.clients.Numbers;
import org.jspecify.annotations.Nullable;

/**
 * A summary of what has arrived from one source of an organisation.
 *
 * @param url the URL to which the sender posts; only its path if the gateway's address is unknown
 * @param lastHour the number of stored events that were received in the last hour
 * @param lastReceived the time of the last event in ISO 8601; empty if there was none in the last
 *     day
 * @param refusals the number of deliveries that the gateway has refused since it started; null if
 *     unknown
 * @param conflicts the number of unresolved conflicts, which are known event ids that arrived with
 *     a different body
 * @param timeWarning a warning if the newest event, or most events of the last day, had no readable
 *     time in the configured field; otherwise empty
 * @param idWarning a warning if a recent event lacked the configured id field; otherwise empty
 */
public record SourceSummary(
    String org,
    String source,
    String url,
    long lastHour,
    long lastDay,
    String lastReceived,
    @Nullable Long refusals,
    long conflicts,
    String timeWarning,
    String idWarning) {

  /**
   * Returns the warning that the ids of some events could not be read, with advice on what to do.
   */
  public static String missingIds(long events) {
    return "the id of %s could not be read, so a hash is used instead, and a retry with other bytes counts twice. For later events, check 'id' in the description"
        .formatted(Numbers.count(events, "event"));
  }

  /**
   * Returns the warning that the times of some events could not be read, with advice on what to do.
   */
  public static String unreadableTimes(long events) {
    return "the time of %s could not be read, so the time of receipt is stored instead. For later events, check 'time' in the description, and compare its values with docs/reference/tables.md#times; one without an offset needs 'timeZone'"
        .formatted(Numbers.count(events, "event"));
  }
}
