package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.typed.TypedRowWriter.Batch;
import dev.hookline.tables.typed.TypedRowWriter.Page;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Keeps one typed table complete. It finds new events by their block numbers, and compares the ids
 * of all older events once. It stores no progress, so a new filler repairs whatever a kill has
 * left. Not thread-safe.
 *
 * <p>The organisations take turns, with one bounded statement each, so a backlog delays only the
 * rows of its own organisation.
 */
public final class TypedTableFiller {
  /** The ids are compared again after this time, in case somebody has changed a table by hand. */
  private static final Duration LIFETIME = Duration.ofDays(1);

  /** The work that is left for one organisation, in the order of its priority. */
  private static final class Backlog {
    final Queue<Batch> newEvents = new ArrayDeque<>();
    final Queue<Batch> olderEvents = new ArrayDeque<>();
    final Queue<Page> uncompared = new ArrayDeque<>();
    boolean lacksRows;

    boolean isEmpty() {
      return newEvents.isEmpty() && olderEvents.isEmpty() && uncompared.isEmpty();
    }
  }

  private final long createdNanos = System.nanoTime();
  private final TypedRowWriter rows;

  /** By organisation, in the order of their next turns. */
  private final Map<String, Backlog> backlogs = new LinkedHashMap<>();

  /**
   * Up to where the new events of an organisation are queued, if it could not keep up. Its later
   * events wait in ClickHouse until the queue is empty, which bounds the queue.
   */
  private final Map<String, EventPosition> behind = new HashMap<>();

  private EventPosition position;

  /** Plans the comparison of the events up to a position. */
  public TypedTableFiller(ClickHouseClient writer, TypedTable table, EventPosition position) {
    this.rows = new TypedRowWriter(writer, table);
    this.position = position;
    rows.pages(position.lastBlocks().keySet())
        .forEach(page -> backlog(page.org()).uncompared.add(page));
  }

  /** Returns whether this filler can go on. Otherwise, and after any failure, make a new filler. */
  public boolean canContinue(EventPosition now) {
    return now.continues(position) && System.nanoTime() - createdNanos < LIFETIME.toNanos();
  }

  /**
   * Adds the events that were inserted since the last position, and goes on with the comparison of
   * older events. It takes at least one turn, and starts no further turn after the given time.
   */
  public void fill(EventPosition now, Duration time) {
    queueNewEvents(now);
    long deadline = System.nanoTime() + time.toNanos();
    while (!backlogs.isEmpty()) {
      String org = backlogs.keySet().iterator().next();
      Backlog backlog = backlog(org);
      takeTurn(backlog);
      backlogs.remove(org);
      if (!backlog.isEmpty()) {
        backlogs.put(org, backlog);
      }
      if (System.nanoTime() - deadline >= 0) {
        break;
      }
    }
    backlogs.keySet().stream()
        .filter(this::hasQueuedNewEvents)
        .forEach(org -> behind.putIfAbsent(org, now));
  }

  /** Returns whether rows are known to be missing. */
  public boolean isIncomplete() {
    return !behind.isEmpty() || backlogs.values().stream().anyMatch(backlog -> backlog.lacksRows);
  }

  private void queueNewEvents(EventPosition now) {
    queue(position, now, "org NOT IN {orgs:Array(String)}", behind.keySet());
    for (Map.Entry<String, EventPosition> org : Map.copyOf(behind).entrySet()) {
      if (!hasQueuedNewEvents(org.getKey())) {
        behind.remove(org.getKey());
        queue(org.getValue(), now, "org IN {orgs:Array(String)}", List.of(org.getKey()));
      }
    }
    position = now;
  }

  private void queue(EventPosition from, EventPosition to, String filter, Collection<String> orgs) {
    to.insertsSince(from)
        .map(inserts -> Sql.of(filter + " AND ${inserts}").with("inserts", inserts))
        .map(events -> rows.batches(events.bind("orgs", List.copyOf(orgs))))
        .orElse(List.of())
        .forEach(batch -> backlog(batch.range().org()).newEvents.add(batch));
  }

  private void takeTurn(Backlog backlog) {
    if (!backlog.newEvents.isEmpty()) {
      rows.insert(backlog.newEvents.remove());
    } else if (!backlog.olderEvents.isEmpty()) {
      rows.insert(backlog.olderEvents.remove());
    } else {
      backlog.olderEvents.addAll(rows.missingBatches(backlog.uncompared.remove(), Sql.of("true")));
      backlog.lacksRows |= !backlog.olderEvents.isEmpty();
    }
  }

  private boolean hasQueuedNewEvents(String org) {
    return backlogs.containsKey(org) && !backlog(org).newEvents.isEmpty();
  }

  private Backlog backlog(String org) {
    return backlogs.computeIfAbsent(org, any -> new Backlog());
  }
}
