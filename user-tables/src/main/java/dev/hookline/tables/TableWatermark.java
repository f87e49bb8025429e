package dev.hookline.tables;

import java.util.HashMap;
import java.util.Map;

/**
 * The time until which a table is complete: it reflects every event that ClickHouse had stored by
 * then. Times are epoch milliseconds on ClickHouse's clock, and 0 means unknown.
 *
 * @param time for all organisations that are not in {@code backlogs}
 * @param backlogs the earlier time of each other organisation
 */
public record TableWatermark(long time, Map<String, Long> backlogs) {

  /** The table may lack any event. */
  public static final TableWatermark UNKNOWN = at(0);

  /** Returns a watermark that is the same for all organisations. */
  public static TableWatermark at(long time) {
    return new TableWatermark(time, Map.of());
  }

  /** Returns the time of one organisation. */
  public long of(String org) {
    return Math.min(time, backlogs.getOrDefault(org, time));
  }

  /** Returns the time that holds for all organisations. */
  public long oldest() {
    return backlogs.values().stream().reduce(time, Math::min);
  }

  /** Returns the watermark of a query that reads both tables. */
  public TableWatermark min(TableWatermark other) {
    Map<String, Long> both = new HashMap<>(backlogs);
    other.backlogs.forEach((org, until) -> both.merge(org, until, Math::min));
    return new TableWatermark(Math.min(time, other.time), both);
  }
}
