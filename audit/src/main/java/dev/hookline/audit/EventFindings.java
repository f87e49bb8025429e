package dev.hookline.audit;

/**
 * The counts that an {@link EventComparison} produces.
 *
 * @param accepted distinct identities in the topic; each undecodable record counts as one identity
 * @param rejected records in {@code rejected_events}, including conflicts, but without those
 *     counted in {@code expired}
 * @param late rows that are marked as late
 * @param rows rows after deduplication
 * @param lost identities in the log with neither a row nor a reject
 * @param invented rows whose offset has no record, or that of another event
 * @param duplicates identities with more than one row
 * @param payloadMismatch rows, read without {@code FINAL}, that do not match the Kafka record at
 *     their offset
 * @param physicalDuplicates rows, read without {@code FINAL}, beyond the first of each identity
 * @param expired events that were not late, but whose hourly window the job had already discarded
 */
public record EventFindings(
    long accepted,
    long rejected,
    long late,
    long rows,
    long lost,
    long invented,
    long duplicates,
    long payloadMismatch,
    long physicalDuplicates,
    long expired) {

  EventFindings withLost(long events) {
    return new EventFindings(
        accepted,
        rejected,
        late,
        rows,
        events,
        invented,
        duplicates,
        payloadMismatch,
        physicalDuplicates,
        expired);
  }
}
