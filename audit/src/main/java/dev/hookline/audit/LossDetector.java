package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparingLong;

import dev.hookline.audit.EventKeyStore.Difference;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.status.StoredLosses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Finds stored events that have vanished from ClickHouse, whatever their age, and stores the result
 * for {@link StoredLosses}. It needs neither Kafka nor the job.
 *
 * <p>An insert adds the same number of rows to {@code normalized_events} and to {@code event_keys}.
 * If the difference between their row counts changes, rows may have been lost, or duplicates may
 * just have been merged. {@link #check} then compares the partition with its keys. It also compares
 * unchanged partitions once a day.
 *
 * <p>All state is in ClickHouse. Each method may be interrupted, repeated, or run in two processes.
 */
public final class LossDetector {

  private static final Duration STATEMENT_TIMEOUT = Duration.ofHours(1);

  /** How often to read the row counts while an insert seems to be half-way. */
  private static final int MAX_READINGS = 30;

  private static final Duration REREAD_DELAY = Duration.ofMillis(100);

  /**
   * Selects each monthly partition's row counts, and whether they suggest a loss or a repair since
   * its last comparison. The partition that was compared longest ago comes first.
   */
  private static final String PARTITIONS =
      """
      SELECT month, parts.events AS event_rows, parts.keys AS key_rows, parts.deleted AS last_delete,
          next_event_block, next_key_block,
          parts.events - parts.keys - (last.event_rows - last.key_rows) AS surplus,
          toBool(surplus <> 0 OR parts.deleted <> last.last_delete
              OR (last.lost > 0 AND parts.events <> last.event_rows)) AS has_changed,
          toBool(abs(dateDiff('hour', last.checked_at, now())) >= 24) AS is_due,
          greatest(now64(3), last.checked_at + toIntervalMillisecond(1)) AS read_at
      FROM (
          SELECT toUInt32(partition_id) AS month,
              toInt64(sumIf(rows, table = 'normalized_events')) AS events,
              toInt64(sumIf(rows, table = 'event_keys')) AS keys,
              maxIf(max_block_number + 1, table = 'normalized_events') AS next_event_block,
              maxIf(max_block_number + 1, table = 'event_keys') AS next_key_block,
              toInt64(maxIf(data_version, has_lightweight_delete)) AS deleted
          FROM system.parts
          WHERE database = currentDatabase() AND table IN ('normalized_events', 'event_keys') AND active
              AND rows > 0 AND match(partition_id, '^[0-9]+$')
          GROUP BY month) AS parts
      FULL JOIN (SELECT * FROM loss_checks FINAL) AS last USING (month)
      ORDER BY last.checked_at, month SETTINGS join_use_nulls = 0""";

  private final ClickHouseClient clickHouse;
  private final EventKeyStore keys;
  private final DetachedPartTracker detachedParts;

  /** Creates a detector. The client must be allowed to write, except for {@link #findReadOnly}. */
  public LossDetector(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse.withTimeout(STATEMENT_TIMEOUT);
    this.keys = new EventKeyStore(this.clickHouse);
    this.detachedParts = new DetachedPartTracker(clickHouse);
  }

  /**
   * Searches for lost events in the partitions whose row counts suggest a loss, and in at most one
   * partition whose last search was a day or more ago. It also records detached parts, and returns
   * all known losses.
   */
  public StoredLosses check() {
    List<MonthReading> partitions = settledPartitions();
    Optional<MonthReading> due = partitions.stream().filter(MonthReading::isDue).findFirst();
    return checkMonths(
        partitions.stream()
            .filter(month -> month.hasChanged() || due.equals(Optional.of(month)))
            .toList());
  }

  /** Searches all partitions for lost events, which reads the id of every event. */
  public StoredLosses checkAll() {
    return checkMonths(settledPartitions());
  }

  /**
   * Like {@link #checkAll}, but for the read-only auditor user. It stores nothing, and does not
   * look for detached parts.
   */
  public StoredLosses findReadOnly() {
    StoredLosses stored = StoredLosses.read(clickHouse);
    List<Difference> losses =
        keys.compare(partitions()).stream().filter(found -> found.lost() > 0).toList();
    return new StoredLosses(
        losses.stream().mapToLong(Difference::lost).sum(),
        losses.stream().map(found -> Long.toString(found.month())).toList(),
        stored.acceptedPartitions(),
        stored.tables(),
        stored.lastIntactBackup());
  }

  /**
   * Marks all current losses as accepted, so that they are no longer reported, and returns them.
   * The hourly tables keep counting the lost events until a recovery recomputes those tables.
   */
  public StoredLosses accept() {
    StoredLosses open = checkAll();
    List<Long> months = open.partitions().stream().map(Long::valueOf).toList();
    if (!months.isEmpty()) {
      keys.acceptLost(settledPartitions(months));
      compareAndStore(settledPartitions(months));
    }
    detachedParts.resolve(open.tables());
    return open;
  }

  private StoredLosses checkMonths(List<MonthReading> months) {
    detachedParts.check();
    List<MonthReading> withUnrecorded = compareAndStore(months);
    if (!withUnrecorded.isEmpty()) {
      keys.recordStored(withUnrecorded);
      compareAndStore(settledPartitions(withUnrecorded.stream().map(MonthReading::month).toList()));
    }
    return StoredLosses.read(clickHouse);
  }

  /**
   * Compares the events of these months with {@code event_keys}, and stores the results in {@code
   * loss_checks}. Returns the months that have events without a key. The stored row counts are from
   * before the comparison, so the next check notices a loss during it.
   */
  private List<MonthReading> compareAndStore(List<MonthReading> partitions) {
    if (partitions.isEmpty()) {
      return List.of();
    }
    Map<Long, Difference> differences = new HashMap<>();
    keys.compare(partitions).forEach(found -> differences.put(found.month(), found));
    List<MonthReading> withUnrecorded = new ArrayList<>();
    StringBuilder rows = new StringBuilder();
    for (MonthReading partition : partitions) {
      long month = partition.month();
      Difference found = differences.getOrDefault(month, new Difference(month, 0, 0, 0));
      if (found.unrecorded() > 0) {
        withUnrecorded.add(partition);
      }
      rows.append(
          "(%s, %s, %s, %s, %s, %s, fromUnixTimestamp64Milli(%s))"
              .formatted(
                  month,
                  found.lost(),
                  found.accepted(),
                  partition.eventRows(),
                  partition.keyRows(),
                  partition.lastDelete(),
                  partition.readAt().toEpochMilli()));
    }
    clickHouse.insert(
        "loss_checks (month, lost, accepted, event_rows, key_rows, last_delete, checked_at)",
        "Values",
        rows.toString().getBytes(UTF_8));
    return withUnrecorded;
  }

  private List<MonthReading> partitions() {
    return clickHouse.list(Sql.of(PARTITIONS), MonthReading.class);
  }

  /**
   * Reads each month at a moment when no insert is half-way. An insert commits its events before
   * its keys, so it shows as a surplus that soon goes away, and the lowest reading is the true one.
   * A surplus that stays, as after a restore, is a change.
   */
  private List<MonthReading> settledPartitions() {
    Map<Long, MonthReading> lowest = new LinkedHashMap<>();
    for (int reading = 1; ; reading++) {
      for (MonthReading now : partitions()) {
        lowest.merge(now.month(), now, BinaryOperator.minBy(comparingLong(MonthReading::surplus)));
      }
      if (reading == MAX_READINGS
          || lowest.values().stream().allMatch(month -> month.surplus() <= 0)) {
        return List.copyOf(lowest.values());
      }
      Sleeper.SYSTEM.sleepOrFail(REREAD_DELAY);
    }
  }

  private List<MonthReading> settledPartitions(List<Long> months) {
    return settledPartitions().stream().filter(found -> months.contains(found.month())).toList();
  }
}
