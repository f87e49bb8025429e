package dev.hookline.reconciler;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.EventKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds out whether events are already stored by comparing their {@link EventKey}s. It is for
 * events whose ids cannot be compared, such as a webhook and its imported copy.
 */
public final class EventKeyMatcher {
  /**
   * How many seconds the times of two keys may differ and still match. A webhook carries the time
   * of its object's last change, which may be a little after the event.
   */
  private static final int TOLERANCE_SECONDS = 5;

  private static final String IMPORTED_KEYS =
      """
      SELECT arrayJoin(import_keys) FROM normalized_events FINAL
      WHERE org = {org:String} AND source = {source:String} AND startsWith(event_id, {imported:String})
          AND (payload_time >= {since:DateTime64(3, 'UTC')} OR received_at >= {since:DateTime64(3, 'UTC')} AND event_id IN (
              SELECT event_id FROM tags WHERE org = {org:String} AND source = {source:String}))
          AND event_id NOT IN (SELECT event_id FROM tags WHERE org = {org:String} AND source = {source:String} AND is_undated)""";

  /** For each {@link EventKey#number}, how many stored events {@link #add} can still match. */
  private final Map<Long, Integer> unmatched = new HashMap<>();

  private final Set<Long> matched = new HashSet<>();

  /**
   * Creates a matcher that compares only with imported events, dated {@code since} or later. A tag
   * can be dated long before its push, so it is also included if it was imported since then. An
   * undated tag is left out, because its webhook is needed to date it.
   */
  static EventKeyMatcher importedSince(
      ClickHouseClient clickHouse, String org, EventKeyReader keys, Instant since) {
    Sql importedKeys =
        Sql.of(IMPORTED_KEYS)
            .bind("org", org)
            .bind("source", keys.source())
            .bind("imported", EventKey.PREFIX)
            .bind("since", since.truncatedTo(ChronoUnit.SECONDS));
    EventKeyMatcher matcher = new EventKeyMatcher();
    clickHouse.forEach(importedKeys, Long.class, matcher::addStored);
    return matcher;
  }

  /** Registers the {@link EventKey#number} of a stored event. */
  public void addStored(long key) {
    unmatched.merge(key, 1, Integer::sum);
  }

  /**
   * Returns true if the event with this key is new: it matches no stored event, and the key was not
   * added before. The times of matching keys may differ by a few seconds. A match uses up the
   * stored event, so it cannot match a second key.
   */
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

  /** Returns whether a stored event has exactly this key. */
  public boolean isStored(EventKey key) {
    return unmatched.containsKey(key.number());
  }

  /** Returns the number of distinct keys that were passed to {@link #add}. */
  public int added() {
    return matched.size();
  }

  boolean isEmpty() {
    return unmatched.isEmpty();
  }
}
