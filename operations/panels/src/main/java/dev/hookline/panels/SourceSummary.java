package dev.hookline.panels;

import dev.hookline.clients.Numbers;
import org.jspecify.annotations.Nullable;

/**
 * A summary of what has arrived from one source of an organisation.
 *
 * @param url the path to which the sender posts. It has no host, because only the proxy knows the
 *     gateway's public address
 * @param lastHour the number of stored events that were received in the last hour
 * @param lastReceived the time of the last event in ISO 8601; empty if there was none in the last
 *     day
 * @param refusals the number of requests that the gateway has refused since its start; null if the
 *     gateway has never responded
 * @param conflicts the number of unresolved conflicts, which are known event ids that arrived with
 *     a different body
 * @param timeWarning empty unless the time field that the source's YAML names cannot be read
 * @param idWarning empty unless a recent event lacked the id field that the source's YAML names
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

  /** Returns the warning that some events in a batch had no id, with advice on what to do. */
  public static String missingIds(long events) {
    return "the id of %s could not be read, so a hash is used instead, and a retry with other bytes counts twice. For later events, check 'id' in the description"
        .formatted(Numbers.count(events, "event"));
  }

  /**
   * Returns the warning that the times of some events could not be read, with advice on what to do.
   */
  public static String unreadableTimes(long events) {
    return "the time of %s could not be read, so the time of receipt is stored instead. For later events, check 'time' in the description; a time without an offset needs 'timeZone'"
        .formatted(Numbers.count(events, "event"));
  }
}
