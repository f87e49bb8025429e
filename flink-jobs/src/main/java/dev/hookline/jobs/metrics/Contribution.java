package dev.hookline.jobs.metrics;

import dev.hookline.provider.Lateness;
import dev.hookline.provider.Metric;
import dev.hookline.provider.NormalizedEvent;
import java.util.Map;

/**
 * What one event adds to a person's hourly totals. It does not carry the payload.
 *
 * @param source the provider that sent the event
 * @param personId never empty
 * @param hour start of the event's hour, in epoch millis
 * @param amounts what to add to each metric; not empty
 * @param origin identifies the event if it is rejected
 */
public record Contribution(
    String org,
    String source,
    String personId,
    long hour,
    Map<Metric, Long> amounts,
    Origin origin) {

  /**
   * Identifies the event that a contribution came from.
   *
   * @param eventId the last segment of the identity
   * @param receivedAt epoch millis
   * @param partition the partition of the main topic
   */
  public record Origin(
      String eventType,
      String eventId,
      long receivedAt,
      String topicId,
      int partition,
      long offset) {}

  /**
   * Returns whether the hourly windows count an event, which they do if it contributes to a
   * person's metric and is not late. The answer depends only on the record. Late events are not
   * lost: the view over the hourly table adds them from {@code normalized_events} at query time.
   */
  public static boolean isWindowed(NormalizedEvent event) {
    return !event.time().late()
        && !event.credit().personId().isEmpty()
        && !event.credit().contributions().isEmpty();
  }

  /** Returns the contribution of an event for which {@link #isWindowed} is true. */
  public static Contribution of(NormalizedEvent event) {
    return new Contribution(
        event.identity().org(),
        event.identity().source(),
        event.credit().personId(),
        Lateness.hourOf(event.time().eventTime().toEpochMilli()),
        event.credit().contributions(),
        new Origin(
            event.receipt().eventType(),
            event.identity().eventId(),
            event.receipt().receivedAt().toEpochMilli(),
            event.receipt().topicId(),
            event.receipt().kafkaPartition(),
            event.receipt().kafkaOffset()));
  }
}
