package dev.hookline.importer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.importer.api.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys of the events that an organisation has from one provider. */
public final class KnownEvents {
  /** A webhook is dated by the last change of its object, which may be a little later. */
  private static final int TOLERANCE_SECONDS = 5;

  /** How many stored events have a key and were not matched yet. */
  private final Map<EventKey, Integer> unmatched = new HashMap<>();

  private final Set<EventKey> matched = new HashSet<>();
  private final Set<EventKey> imported = new HashSet<>();
  private Instant firstWebhook = Instant.MAX;

  private KnownEvents() {}

  /** Reads the keys of all events. */
  public static KnownEvents all(ClickHouseClient clickHouse, String org, EventKeys keys) {
    KnownEvents known = read(clickHouse, org, keys, "true");
    // Any reject can still be replayed, even a dropped one. Rejects with the two excluded reasons
    // already have a row.
    clickHouse.rows(
        """
        SELECT event_type, JSONExtract(ifNull(payload, ''), '%s'), false FROM v_rejected_events
        WHERE org = '%s' AND source = '%s' AND event_type IN ('%s')
            AND state <> 'replayed' AND reason NOT IN ('identity_conflict', 'window_expired')
        """
            .formatted(keys.fields(), org, keys.source(), String.join("', '", keys.eventTypes())),
        row -> known.addStored(keys, row));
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
    String events =
        "v_events WHERE org = '%s' AND source = '%s' AND event_type IN ('%s') AND %s"
            .formatted(org, keys.source(), String.join("', '", keys.eventTypes()), condition);
    // Month by month, so that no query is long.
    for (String month :
        clickHouse
            .text("SELECT DISTINCT toYYYYMM(payload_time) FROM " + events, "TSV")
            .lines()
            .toList()) {
      clickHouse.rows(
          """
          SELECT event_type, JSONExtract(ifNull(payload, ''), '%s'), startsWith(event_id, '%s')
          FROM %s AND toYYYYMM(payload_time) = %s
          """
              .formatted(keys.fields(), EventKey.PREFIX, events, month),
          row -> known.addStored(keys, row));
    }
    return known;
  }

  private void addStored(EventKeys keys, JsonNode row) {
    try {
      for (EventKey key : keys.of(row.get(0).asText(), row.get(1))) {
        unmatched.merge(key, 1, Integer::sum);
        if (row.get(2).asBoolean()) {
          imported.add(key);
        }
      }
    } catch (ApiException e) {
      // A stored payload without its ids matches no object.
    }
  }

  /** Adds a key, and returns whether its event is missing. A stored event matches one key only. */
  public boolean add(EventKey key) {
    if (!matched.add(key)) {
      return false;
    }
    for (int apart = 0; apart <= (key.second() == 0 ? 0 : TOLERANCE_SECONDS); apart++) {
      if (match(key, apart) || match(key, -apart)) {
        return false;
      }
    }
    return true;
  }

  private boolean match(EventKey key, int seconds) {
    EventKey near = new EventKey(key.name(), key.second() + seconds);
    boolean found = unmatched.containsKey(near);
    unmatched.computeIfPresent(near, (same, count) -> count == 1 ? null : count - 1);
    return found;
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
    return imported.contains(key);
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
