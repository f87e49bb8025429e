package dev.hookline.worker.rule;

import dev.hookline.alerts.RuleQuery;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.tables.TableProgress;
import dev.hookline.tables.TableState;
import dev.hookline.tables.UserTables;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Extends the markers of {@link CompletenessTracker} to the users' tables. A marker has passed a
 * table once the table's watermark has reached the time at which the marker's events were in the
 * views. Not thread-safe.
 */
final class TableBarrier {

  /** A marker must outlast the refresh that follows it, which may take 10 minutes. */
  private static final Duration MAX_MARKER_AGE = Duration.ofMinutes(15);

  private final UserTables tables;
  private final Supplier<List<TableProgress>> progress;

  /** The markers of each organisation, by the time on ClickHouse's clock at which they arrived. */
  private final Map<String, NavigableMap<Long, Instant>> markers = new HashMap<>();

  private List<TableState> states = List.of();
  private long now;

  TableBarrier(ClickHouseClient clickHouse, Supplier<List<TableProgress>> progress) {
    this.tables = new UserTables(clickHouse);
    this.progress = progress;
  }

  /** Reads the tables' states. Call it after the tracker's poll, and before the other methods. */
  void poll() {
    states = tables.states(progress.get());
    now = states.isEmpty() ? 0 : tables.now();
  }

  /** Returns the tables that a rule may read. */
  List<TableState> inputsOf(RuleQuery query) {
    return states.stream().filter(table -> query.mayRead(table.word())).toList();
  }

  /** Adds a marker that is complete in the views. */
  void add(String org, Instant marker) {
    if (!states.isEmpty()) {
      NavigableMap<Long, Instant> recent = markers.computeIfAbsent(org, first -> new TreeMap<>());
      recent.headMap(now - MAX_MARKER_AGE.toMillis()).clear();
      recent.tailMap(now).clear(); // the clock was set back
      recent.put(now, marker);
    }
  }

  /**
   * Returns the newest added marker that has passed a table; {@link Instant#MIN} if the table lags.
   */
  Instant completeUntil(TableState table, String org) {
    Map.Entry<Long, Instant> marker = markers.get(org).floorEntry(table.watermark().of(org));
    return marker != null && table.isUpToDate(org) ? marker.getValue() : Instant.MIN;
  }
}
