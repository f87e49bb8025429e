package dev.hookline.tables.typed;

import static dev.hookline.clients.changes.FeedPosition.EVENTS;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.TablePosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.TableWatermark;
import dev.hookline.tables.typed.TypedRowWriter.Batch;
import dev.hookline.tables.typed.TypedRowWriter.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * Keeps one typed table complete. It finds new events by their block numbers, and compares the ids
 * of all older events at its start, daily, and where a part of the table was removed or mutated. It
 * stores no progress, so a new filler repairs whatever a kill has left. Not thread-safe.
 *
 * <p>The organisations take turns, with one bounded statement each, so a backlog delays only the
 * rows of its own organisation.
 */
public final class TypedTableFiller {
  /** The ids are compared again after this time, because a merge can hide a removed part. */
  private static final Duration COMPARISON_INTERVAL = Duration.ofDays(1);

  /** How soon the filler notices that lost rows were restored, or that their loss was accepted. */
  private static final Duration RECOUNT_INTERVAL = Duration.ofSeconds(10);

  /** The work that is left for one organisation, in the order of its priority. */
  private static final class Backlog {
    final Queue<Batch> newEvents = new ArrayDeque<>();
    final Queue<Batch> olderEvents = new ArrayDeque<>();
    final Deque<Page> uncompared = new ArrayDeque<>();

    /** The time of the position after which the queued new events were inserted. */
    long queuedSince;

    /** Whether rows of older events are missing, or were never looked for. */
    boolean mayLackOlderRows;

    /** Whether this comparison has replaced a row. Its later batches then need not be checked. */
    boolean replacesRows;

    boolean isEmpty() {
      return newEvents.isEmpty() && !isComparing();
    }

    boolean isComparing() {
      return !olderEvents.isEmpty() || !uncompared.isEmpty();
    }
  }

  private final TypedRowWriter rows;
  private final LostRowFinder lostRows;

  /** The partitions that are compared next. */
  private final Set<String> changedPartitions = new HashSet<>();

  /** By organisation, in the order of their next turns. */
  private final Map<String, Backlog> backlogs = new LinkedHashMap<>();

  /**
   * Up to where the new events of an organisation are queued, if it could not keep up. Its later
   * events wait in ClickHouse until the queue is empty, which bounds the queue.
   */
  private final Map<String, FeedPosition> behind = new HashMap<>();

  /** The number of lost rows in each page that has any. */
  private final Map<Page, Long> losses = new HashMap<>();

  private FeedPosition position;
  private TablePosition parts;
  private long comparedNanos;
  private long recountedNanos = System.nanoTime();
  private long generation = System.nanoTime();
  private long replacements;
  private boolean isOldestFirst;

  /** Plans the comparison of the events up to a position. */
  public TypedTableFiller(ClickHouseClient writer, TypedTable table, FeedPosition position) {
    this.rows = new TypedRowWriter(writer, table);
    this.lostRows = new LostRowFinder(writer, table);
    this.parts = position.table(table.storedName());
    this.position = position;
    planComparison();
    backlogs.values().forEach(backlog -> backlog.mayLackOlderRows = true);
  }

  /** Compares from the other end, so that this filler and the worker's share a backfill. */
  void startWithOldest() {
    isOldestFirst = true;
  }

  /** Returns whether this filler can go on. Otherwise, and after any failure, make a new filler. */
  public boolean canContinue(FeedPosition now) {
    return now.isSameServerRun(position) && now.table(EVENTS).continues(position.table(EVENTS));
  }

  /**
   * Adds the events that were inserted since the last position, and goes on with the comparison of
   * older events. It takes at least one turn, and starts no further turn after the given time.
   *
   * @return whether it took a turn, so that the table may have rows that the position lacks
   */
  public boolean fill(FeedPosition now, Duration time) {
    return fill(now, time, time);
  }

  /** Like {@link #fill(FeedPosition, Duration)}, with another time while new events are queued. */
  boolean fill(FeedPosition now, Duration time, Duration newEventsTime) {
    followParts(now);
    queueNewEvents(now);
    if (!isComparing() && hasElapsed(COMPARISON_INTERVAL, comparedNanos) && losses.isEmpty()) {
      planComparison();
    } else if (!isComparing() && !changedPartitions.isEmpty() && losses.isEmpty()) {
      planComparison(changedPartitions);
      changedPartitions.clear();
    } else if (!isComparing() && hasElapsed(RECOUNT_INTERVAL, recountedNanos)) {
      recountLosses();
    }
    boolean hasWork = !backlogs.isEmpty();
    long start = System.nanoTime();
    while (!backlogs.isEmpty()) {
      String org = backlogs.keySet().iterator().next();
      Backlog backlog = backlog(org);
      takeTurn(backlog);
      backlogs.remove(org);
      if (!backlog.isEmpty()) {
        backlogs.put(org, backlog);
      }
      boolean hasNewEvents = backlogs.keySet().stream().anyMatch(this::hasQueuedNewEvents);
      if (hasElapsed(hasNewEvents ? newEventsTime : time, start)) {
        break;
      }
    }
    backlogs.keySet().stream()
        .filter(this::hasQueuedNewEvents)
        .forEach(org -> behind.putIfAbsent(org, now));
    if (!isComparing()) {
      lostRows.recordBackfill();
    }
    return hasWork;
  }

  /** Notes the partitions in which a part of the table was removed or mutated. */
  void followParts(FeedPosition now) {
    TablePosition earlier = parts;
    parts = now.table(earlier.name());
    changedPartitions.addAll(parts.changedPartitions(earlier));
  }

  /** Returns whether all work up to the last position is done. */
  public boolean isIdle() {
    return behind.isEmpty() && backlogs.isEmpty();
  }

  TableWatermark watermark() {
    Map<String, Long> times = new HashMap<>();
    behind.forEach((org, queuedUntil) -> times.put(org, queuedUntil.readAt().toEpochMilli()));
    backlogs.forEach(
        (org, backlog) -> {
          if (backlog.mayLackOlderRows) {
            times.put(org, 0L);
          } else if (!backlog.newEvents.isEmpty()) {
            times.put(org, backlog.queuedSince);
          }
        });
    losses.keySet().forEach(page -> times.put(page.org(), 0L));
    return new TableWatermark(position.readAt().toEpochMilli(), times);
  }

  /** See {@link dev.hookline.tables.TableProgress}. */
  long generation() {
    return backlogs.values().stream().anyMatch(backlog -> backlog.mayLackOlderRows)
        ? 0
        : generation;
  }

  /** Returns how often existing rows have been replaced by other values. */
  long replacements() {
    return replacements;
  }

  /** Returns the table's parts after the last run. */
  TablePosition parts() {
    return parts;
  }

  /** Returns the number of lost rows that the comparison has found so far. */
  long lostRows() {
    return losses.values().stream().mapToLong(Long::longValue).sum();
  }

  private void planComparison() {
    comparedNanos = System.nanoTime();
    planComparison(position.eventPartitions());
  }

  private void planComparison(Collection<String> partitions) {
    rows.pages(partitions).forEach(page -> backlog(page.org()).uncompared.add(page));
  }

  /** Stops at the first page that is not repaired, so that an open loss costs little. */
  private void recountLosses() {
    for (Page page : List.copyOf(losses.keySet())) {
      if (lostRows.count(page) > 0) {
        break;
      }
      losses.remove(page);
      generation++;
      replacements++;
    }
    recountedNanos = System.nanoTime();
  }

  private boolean isComparing() {
    return backlogs.values().stream().anyMatch(Backlog::isComparing);
  }

  private static boolean hasElapsed(Duration time, long sinceNanos) {
    return System.nanoTime() - sinceNanos >= time.toNanos();
  }

  private void queueNewEvents(FeedPosition now) {
    queue(position, now, "org NOT IN {orgs:Array(String)}", behind.keySet());
    for (Map.Entry<String, FeedPosition> org : Map.copyOf(behind).entrySet()) {
      if (!hasQueuedNewEvents(org.getKey())) {
        behind.remove(org.getKey());
        queue(org.getValue(), now, "org IN {orgs:Array(String)}", List.of(org.getKey()));
      }
    }
    position = now;
  }

  private void queue(FeedPosition from, FeedPosition to, String filter, Collection<String> orgs) {
    to.table(EVENTS)
        .newRowsUpToHere(from.table(EVENTS))
        .map(inserts -> Sql.of(filter + " AND ${inserts}").with("inserts", inserts))
        .map(events -> rows.batches(events.bind("orgs", List.copyOf(orgs))))
        .orElse(List.of())
        .forEach(
            batch -> {
              Backlog backlog = backlog(batch.range().org());
              backlog.newEvents.add(batch);
              backlog.queuedSince = from.readAt().toEpochMilli();
            });
  }

  private void takeTurn(Backlog backlog) {
    if (!backlog.newEvents.isEmpty()) {
      Batch batch = backlog.newEvents.remove();
      // Recent events need no query, because the job has dropped their duplicates.
      Instant recent = Instant.now().minus(Duration.ofHours(1));
      if (batch.range().firstReceived().isBefore(recent) && rows.replacesRows(batch)) {
        generation++;
        replacements++;
      }
      rows.insert(batch);
    } else if (!backlog.olderEvents.isEmpty()) {
      Batch batch = backlog.olderEvents.remove();
      backlog.replacesRows = backlog.replacesRows || rows.replacesRows(batch);
      if (backlog.replacesRows) {
        replacements++;
      }
      rows.insert(batch);
      generation++;
    } else {
      Page page = isOldestFirst ? backlog.uncompared.removeLast() : backlog.uncompared.remove();
      backlog.olderEvents.addAll(rows.missingBatches(page, lostRows.isFillable()));
      backlog.mayLackOlderRows |= !backlog.olderEvents.isEmpty();
      long lost = lostRows.count(page);
      if (lost > 0) {
        losses.put(page, lost);
      }
    }
    backlog.mayLackOlderRows &= backlog.isComparing();
    backlog.replacesRows &= backlog.isComparing();
  }

  private boolean hasQueuedNewEvents(String org) {
    return backlogs.containsKey(org) && !backlog(org).newEvents.isEmpty();
  }

  private Backlog backlog(String org) {
    return backlogs.computeIfAbsent(org, any -> new Backlog());
  }
}
