package dev.hookline.reconciler;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.PayloadBlocks;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.EventKey;
import dev.hookline.provider.gitlab.GitLabProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which deliveries in a GitLab hook's log are already stored. They must not be sent
 * again: a recovered delivery gets a new event id, so the job would not recognise it as a
 * duplicate.
 */
final class GitLabArrivalChecker {
  /**
   * The margin around a delivery's time in which to search. It allows for clock skew, and for the
   * time between the deliveries of one event to two hooks.
   */
  private static final Duration TOLERANCE = Duration.ofMinutes(15);

  private static final EventKeyReader KEYS = new EventKeyReader(GitLabProvider.NAME);

  private static final String STORED_IDS =
      """
      SELECT DISTINCT arrayJoin([event_id, delivery_id]) AS id FROM (
          SELECT org, source, received_at, event_id, delivery_id FROM normalized_events
          UNION ALL
          SELECT org, source, received_at, event_id, delivery_id FROM rejected_events)
      WHERE org = {org:String} AND source = 'gitlab' AND received_at >= {since:DateTime64(3, 'UTC')}
          AND id <> '' AND id IN {ids:Array(String)}""";

  private static final String SIMILAR_EVENTS =
      """
      normalized_events
      WHERE org = {org:String} AND source = 'gitlab' AND event_type = {type:String} AND repo_id = {project:UInt64}
          AND received_at BETWEEN {since:DateTime64(3, 'UTC')} AND {until:DateTime64(3, 'UTC')}""";

  private final ClickHouseClient clickHouse;
  private final String org;

  GitLabArrivalChecker(ClickHouseClient clickHouse, String org) {
    this.clickHouse = clickHouse;
    this.org = org;
  }

  private record Stored(@Nullable String payload, long firstKey) {}

  /** Returns the deliveries that are not stored. The batch must be non-empty and oldest first. */
  List<GitLabDelivery> missing(List<GitLabDelivery> batch) {
    Sql storedIds =
        Sql.of(STORED_IDS)
            .bind("org", org)
            .bind("since", batch.get(0).deliveredAt().minus(TOLERANCE))
            .bind("ids", batch.stream().flatMap(GitLabArrivalChecker::ids).toList());
    Set<String> stored = new HashSet<>(clickHouse.strings(storedIds));
    return batch.stream()
        .filter(delivery -> ids(delivery).noneMatch(stored::contains))
        .filter(
            delivery ->
                delivery.acknowledged() || !(arrivedByOtherHook(delivery) || wasImported(delivery)))
        .toList();
  }

  private static Stream<String> ids(GitLabDelivery delivery) {
    return Stream.of(delivery.eventId(), delivery.deliveryId());
  }

  /**
   * Returns whether another hook has delivered the same event. Delivery ids differ between hooks,
   * so the bodies are compared, or the {@link EventKey}s if the stored payload was deleted.
   */
  private boolean arrivedByOtherHook(GitLabDelivery delivery) {
    List<EventKey> keys = KEYS.of(delivery.eventType(), delivery.body().toString());
    Predicate<Stored> isSameEvent =
        row ->
            row.payload() == null
                ? !keys.isEmpty() && keys.get(0).number() == row.firstKey()
                : delivery.matches(row.payload());
    AtomicBoolean found = new AtomicBoolean();
    Sql similar =
        Sql.of(SIMILAR_EVENTS)
            .bind("org", org)
            .bind("type", delivery.eventType())
            .bind("project", delivery.projectId())
            .bind("since", delivery.deliveredAt().minus(TOLERANCE))
            .bind("until", delivery.deliveredAt().plus(TOLERANCE));
    PayloadBlocks.limit(clickHouse, similar)
        .forEach(
            Sql.of("SELECT payload, import_keys[1] AS first_key FROM ${similar}")
                .with("similar", similar),
            Stored.class,
            row -> found.compareAndSet(false, isSameEvent.test(row)));
    return found.get();
  }

  private boolean wasImported(GitLabDelivery delivery) {
    List<EventKey> keys = KEYS.of(delivery.eventType(), delivery.body().toString());
    // An import can date an event before its delivery, such as a pipeline by its creation.
    Instant since = delivery.deliveredAt().minus(Duration.ofDays(1));
    return !keys.isEmpty()
        && !EventKeyMatcher.importedSince(clickHouse, org, KEYS, since).add(keys.get(0));
  }
}
