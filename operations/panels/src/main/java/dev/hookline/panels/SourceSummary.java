package dev.hookline.panels;

import dev.hookline.clients.Numbers;
import org.jspecify.annotations.Nullable;

/**
 * What has arrived from one source of an organisation.
 *
 * @param url where its sender posts, without the gateway's public address, which only the proxy
 *     knows
 * @param lastHour the events that were stored, by their time of receipt
 * @param lastReceived in ISO 8601; empty if there was no event in the last day
 * @param refusals the requests that the gateway has refused since its start; null if it has never
 *     responded
 * @param conflicts the open conflicts
 * @param timeWarning empty unless the source's description names a time that cannot be read
 * @param idWarning empty unless an event lacked the id that the description names, at most an hour
 *     before the newest event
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

  /** Says that some elements of batches lacked their id, and what to do. */
  public static String missingIds(long events) {
    return "the id of %s could not be read, so a hash is used instead, and a retry with other bytes counts twice. For later events, check 'id' in the description"
        .formatted(Numbers.count(events, "event"));
  }

  /** Says that the times of some events cannot be read, and what to do. */
  public static String unreadableTimes(long events) {
    return "the time of %s could not be read, so the time of receipt is stored instead. For later events, check 'time' in the description; a time without an offset needs 'timeZone'"
        .formatted(Numbers.count(events, "event"));
  }
}
