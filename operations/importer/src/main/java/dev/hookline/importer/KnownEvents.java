package dev.hookline.importer;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.EventKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys of the events that an organisation has from one provider, as numbers. */
public final class KnownEvents {
  /** A webhook is dated by the last change of its object, which may be a little later. */
  private static final int TOLERANCE_SECONDS = 5;

  private static final String STORED_KEYS =
      """
      SELECT arrayJoin(import_keys) AS key, startsWith(event_id, {imported:String}) AS imported FROM normalized_events FINAL
      WHERE org = {org:String} AND source = {source:String}""";
  private static final String IMPORTED_KEYS =
      """
      SELECT arrayJoin(import_keys) FROM normalized_events FINAL
      WHERE org = {org:String} AND source = {source:String} AND startsWith(event_id, {imported:String})
          AND payload_time >= {since:DateTime64(3, 'UTC')}""";
  private static final String FIRST_WEBHOOK =
      """
      SELECT toDateTime(min(received_at)) FROM v_events
      WHERE org = {org:String} AND source = {source:String} AND NOT startsWith(event_id, {imported:String})
      GROUP BY org""";

  /**
   * Even a dropped reject can be replayed until its payload expires. Rejects with the two excluded
   * reasons already have a row.
   */
  private static final String REPLAYABLE_REJECTS =
      """
      SELECT event_type, payload FROM v_rejected_events_with_payloads
      WHERE org = {org:String} AND source = {source:String} AND payload IS NOT NULL
          AND state <> 'replayed' AND reason NOT IN ('identity_conflict', 'window_expired')""";

  /** Version 0.1.0 stored GitLab's events without keys. */
  private static final String EVENTS_WITHOUT_KEYS =
      """
      SELECT event_type, payload FROM normalized_events FINAL PREWHERE empty(import_keys)
      WHERE org = {org:String} AND source = {source:String} AND source = 'gitlab' AND payload IS NOT NULL""";

  private record StoredKey(long key, boolean imported) {}

  private record Payload(String eventType, String payload) {}

  /** By key, the number of stored events that were not matched yet. */
  private final Map<Long, Integer> unmatched = new HashMap<>();

  private final Set<Long> matched = new HashSet<>();
  private final Set<Long> imported = new HashSet<>();
  private Instant firstWebhook = Instant.MAX;

  private long stored;

  KnownEvents() {}

  /** Reads the keys of all events. */
  public static KnownEvents all(ClickHouseClient clickHouse, String org, EventKeys keys) {
    Map<String, String> parameters =
        Map.of("org", org, "source", keys.source(), "imported", EventKey.PREFIX);
    KnownEvents known = new KnownEvents();
    clickHouse.forEach(
        Sql.of(STORED_KEYS).bindAll(parameters),
        StoredKey.class,
        row -> known.addStored(row.key(), row.imported()));
    for (String payloads : List.of(REPLAYABLE_REJECTS, EVENTS_WITHOUT_KEYS)) {
      clickHouse.forEach(
          Sql.of(payloads).bindAll(parameters),
          Payload.class,
          row ->
              keys.of(row.eventType(), row.payload())
                  .forEach(key -> known.addStored(key.number(), false)));
    }
    clickHouse.forEach(
        Sql.of(FIRST_WEBHOOK).bindAll(parameters),
        Instant.class,
        time -> known.firstWebhook = time);
    return known;
  }

  /** Reads the keys of the imported events that happened since a time. */
  public static KnownEvents importedSince(
      ClickHouseClient clickHouse, String org, EventKeys keys, Instant since) {
    Sql importedKeys =
        Sql.of(IMPORTED_KEYS)
            .bind("org", org)
            .bind("source", keys.source())
            .bind("imported", EventKey.PREFIX)
            .bind("since", since.truncatedTo(ChronoUnit.SECONDS));
    KnownEvents known = new KnownEvents();
    clickHouse.forEach(importedKeys, Long.class, key -> known.addStored(key, true));
    return known;
  }

  private void addStored(long key, boolean wasImported) {
    stored++;
    unmatched.merge(key, 1, Integer::sum);
    if (wasImported) {
      imported.add(key);
    }
  }

  /** Adds a key, and returns whether its event is missing. A stored event matches one key only. */
  public boolean add(EventKey key) {
    long number = key.number();
    if (!matched.add(number)) {
      return false;
    }
    for (int seconds = 0; seconds <= (key.second() == 0 ? 0 : TOLERANCE_SECONDS); seconds++) {
      if (match(number + seconds) || match(number - seconds)) {
        return false;
      }
    }
    return true;
  }

  private boolean match(long key) {
    boolean found = unmatched.getOrDefault(key, 0) > 0;
    unmatched.computeIfPresent(key, (unused, count) -> Math.max(0, count - 1));
    return found;
  }

  /** Returns how many keys were stored before this import. */
  long stored() {
    return stored;
  }

  boolean isStored(EventKey key) {
    return unmatched.containsKey(key.number());
  }

  /** Returns whether an earlier import sent any of the events. */
  public boolean hasImported() {
    return !imported.isEmpty();
  }

  /** Returns how many different keys were added. */
  int added() {
    return matched.size();
  }

  boolean wasImported(EventKey key) {
    return imported.contains(key.number());
  }

  /**
   * Returns the time from which events are left to webhooks, because their deliveries may still
   * arrive.
   *
   * @param now the provider's time
   * @param redeliveryWindow how long after an event its webhook can be sent
   */
  public Instant importableUntil(Instant now, Duration redeliveryWindow) {
    Instant latest = now.minusSeconds(60);
    if (firstWebhook.equals(Instant.MAX)) {
      return latest;
    }
    Instant hookSince = now.minus(Duration.between(firstWebhook, Instant.now()));
    return Collections.min(
        List.of(latest, Collections.max(List.of(hookSince, now.minus(redeliveryWindow)))));
  }
}
