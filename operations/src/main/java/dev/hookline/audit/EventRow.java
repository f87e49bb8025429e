package dev.hookline.audit;

/**
 * The columns of a row of {@code normalized_events} that the audit reads.
 *
 * @param partition the Kafka partition of the event's record, according to the row
 * @param offset the Kafka offset of the event's record, according to the row
 * @param contentHash the SHA-256 of the body, according to the row
 * @param payloadHash the SHA-256 of the stored payload in hex; empty if there is no payload or the
 *     query does not select it; {@code expired} if retention has deleted it; {@code erased} after
 *     an erasure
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
