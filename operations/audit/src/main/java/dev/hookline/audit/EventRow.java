package dev.hookline.audit;

/**
 * The columns of a row of {@code normalized_events} that the audit reads.
 *
 * @param org the organisation
 * @param source the source's name
 * @param eventId the event's id
 * @param partition its record's partition, as the row states it
 * @param offset its record's offset, as the row states it
 * @param contentHash the SHA-256 of the body, as the row states it
 * @param late whether it is marked as late
 * @param payloadHash the SHA-256 of its payload in hex; empty when it has none or the query does
 *     not select it; {@code expired} if the retention has deleted it; {@code erased} after an
 *     erasure
 */
public record EventRow(
    String org,
    String source,
    String eventId,
    int partition,
    long offset,
    String contentHash,
    boolean late,
    String payloadHash) {

  String identity() {
    return org + ":" + source + ":" + eventId;
  }
}
