package dev.hookline.importer;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.provider.EventKey;
import java.time.Duration;
import java.time.Instant;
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

  /** How many stored events have a key and were not matched yet. */
  private final Map<Long, Integer> unmatched = new HashMap<>();

  private final Set<Long> matched = new HashSet<>();
  private final Set<Long> imported = new HashSet<>();
  private Instant firstWebhook = Instant.MAX;

  private long stored;

  KnownEvents() {}

  /** Reads the keys of all events. */
  public static KnownEvents all(ClickHouseClient clickHouse, String org, EventKeys keys) {
    KnownEvents known = read(clickHouse, org, keys, "true");
    // A reject can be replayed until its payload expires, even a dropped one. Rejects with the two
    // excluded reasons already have a row.
    clickHouse.rows(
        """
        SELECT event_type, payload FROM v_rejected_events_with_payloads
        WHERE org = '%s' AND source = '%s' AND payload IS NOT NULL
            AND state <> 'replayed' AND reason NOT IN ('identity_conflict', 'window_expired')
        """
            .formatted(org, keys.source()),
        row ->
            keys.of(row.get(0).asText(), row.get(1).asText())
                .forEach(key -> known.addStored(key.number(), false)));
    clickHouse.rows(
        """
        SELECT toUnixTimestamp(min(received_at)) FROM v_events
        WHERE org = '%s' AND source = '%s' AND NOT startsWith(event_id, '%s') GROUP BY org
        """
            .formatted(org, keys.source(), EventKey.PREFIX),
        row -> known.firstWebhook = Instant.ofEpochSecond(row.get(0).asLong()));
    return known;
  }

  /** Reads the keys of the imported events that happened since a time. */
  public static KnownEvents importedSince(
      ClickHouseClient clickHouse, String org, EventKeys keys, Instant since) {
    return read(
        clickHouse,
        org,
        keys,
        "startsWith(event_id, '%s') AND payload_time >= toDateTime(%s)"
            .formatted(EventKey.PREFIX, since.getEpochSecond()));
  }

  private static KnownEvents read(
      ClickHouseClient clickHouse, String org, EventKeys keys, String condition) {
    KnownEvents known = new KnownEvents();
    clickHouse.rows(
        """
        SELECT arrayJoin(import_keys), startsWith(event_id, '%s') FROM normalized_events FINAL
        WHERE org = '%s' AND source = '%s' AND %s
        """
            .formatted(EventKey.PREFIX, org, keys.source(), condition),
        row -> known.addStored(row.get(0).asLong(), row.get(1).asBoolean()));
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
    for (int apart = 0; apart <= (key.second() == 0 ? 0 : TOLERANCE_SECONDS); apart++) {
      if (match(number + apart) || match(number - apart)) {
        return false;
      }
    }
    return true;
  }

  private boolean match(long key) {
    boolean found = unmatched.getOrDefault(key, 0) > 0;
    unmatched.computeIfPresent(key, (same, count) -> Math.max(0, count - 1));
    return found;
  }

  /** How many keys were stored before this import. */
  long stored() {
    return stored;
  }

  boolean isStored(EventKey key) {
    return unmatched.containsKey(key.number());
  }

  /** Whether an earlier import sent any of the events. */
  public boolean hasImported() {
    return !imported.isEmpty();
  }

  /** How many different keys were added. */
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
