package dev.hookline.chaos.checker;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A snapshot of the ClickHouse tables and views that the checkers read. Times are in epoch
 * milliseconds.
 *
 * @param physical {@code normalized_events} without FINAL and without merges
 * @param events {@code v_events}
 * @param ledger the rows that inserts into {@code normalized_events} passed to materialized views,
 *     as recorded in {@code chaos_ledger}
 * @param hours the non-zero counts and sums in {@code v_employee_metrics_hourly}
 * @param windows the non-zero counts and sums in {@code internal_employee_windows}, which excludes
 *     late events
 * @param averages the average review latency in each row of {@code v_employee_metrics_hourly}; NaN
 *     stands for a NULL average
 * @param eventsByHour {@code v_events_by_hour}
 * @param rejected {@code v_rejected_events}
 */
public record TableContents(
    List<EventRow> physical,
    List<EventRow> events,
    List<LedgerRow> ledger,
    Map<PersonCell, Long> hours,
    Map<PersonCell, Long> windows,
    Map<PersonCell, Double> averages,
    Map<TypeCell, TypeCount> eventsByHour,
    List<RejectedRow> rejected) {

  /** Returns the identities of the rows as a new, sorted, mutable set. */
  static Set<String> identities(List<EventRow> rows) {
    return rows.stream().map(EventRow::identity).collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * One row of {@code normalized_events}.
   *
   * @param identity {@code org:source:eventId}
   * @param contentHash the stored hash of the body
   * @param payloadHash ClickHouse's SHA-256 of the stored payload; empty without a payload
   */
  public record EventRow(
      String identity,
      String eventType,
      String contentHash,
      String payloadHash,
      long payloadSize,
      long eventTimeMillis,
      long receivedAtMillis,
      boolean late,
      String ingestBlock) {}

  /** An event that was passed to the materialized views, and the block that contained it. */
  public record LedgerRow(String ingestBlock, String identity) {}

  /** The key of one metric of one person in one hour. */
  public record PersonCell(
      String org, String source, String person, long hourMillis, String metric) {}

  /** The key of one event type in one hour. */
  public record TypeCell(String org, String source, String eventType, long hourMillis) {}

  /** The number of events and their average payload size, which is NaN if none has a payload. */
  public record TypeCount(long events, double averagePayloadBytes) {}

  /**
   * One Kafka record that the job rejected. If the producer wrote a record twice, both rows have
   * the same time of receipt.
   */
  public record RejectedRow(
      String identity, String reason, String contentHash, long receivedMillis) {}
}
