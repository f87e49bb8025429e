package dev.hookline.factstore;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.factstore.Backlog.Task;
import dev.hookline.factstore.InsertLog.InsertedRows;
import dev.hookline.factstore.ScopeMarks.Mark;
import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the fact tables equal to what the objects give. A new store compares every scope, so it
 * needs no state from an earlier store. Several stores may run at once.
 *
 * <p>One thread calls {@link #update} again and again, and another thread {@link #updateLarge}.
 * Both throw if ClickHouse fails, and may then be called again.
 */
public final class FactStore {

  /** Facts of a scope that are missing, wrong or left over in a table. */
  public record Mismatch(Scope scope, String table, long rows) {}

  /**
   * The bounds of a store.
   *
   * @param heapBytes for the cache and the running computations
   * @param incrementalFrom the number of objects from which an event no longer reads a whole scope
   * @param checkDelay from an update in memory until the scope is computed from nothing
   */
  record Limits(long heapBytes, long incrementalFrom, Duration checkDelay) {
    static final Limits DEFAULT = ofHeap(Runtime.getRuntime().maxMemory());

    /** Leaves 30 % of a heap, and at least 64 MiB, to the write buffers and the other tasks. */
    static Limits ofHeap(long bytes) {
      long share = Math.min(bytes / 10 * 7, bytes - (64 << 20));
      return new Limits(Math.max(share, bytes / 4), 5_000, Duration.ofDays(1));
    }
  }

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Duration IDLE_PROGRESS_INTERVAL = Duration.ofSeconds(10);

  final ScopeCache cache;
  private final ClickHouseClient clickHouse;
  private final Limits limits;
  private final Consumer<String> beforeStep;
  private final InsertLog log;
  private final Map<String, Organisation> organisations = new ConcurrentSkipListMap<>();
  private final Map<Scope, String> errors = new ConcurrentHashMap<>();
  private final AtomicBoolean hasWorked = new AtomicBoolean(true);
  private volatile long writer = RANDOM.nextLong();
  private Position position = Position.START;
  private Instant publishedAt = Instant.EPOCH;

  /** Creates a store. The client is the writer's. */
  public FactStore(ClickHouseClient clickHouse) {
    this(clickHouse, Limits.DEFAULT, step -> {});
  }

  /**
   * Calls {@code beforeStep} with each "insert", with each scope before its rules, and with "part
   * of" and the kind of a scope that is updated incrementally.
   */
  FactStore(ClickHouseClient clickHouse, Limits limits, Consumer<String> beforeStep) {
    this.clickHouse = clickHouse;
    this.limits = limits;
    this.beforeStep = beforeStep;
    this.log = new InsertLog(clickHouse);
    this.cache = new ScopeCache(limits.heapBytes());
  }

  /**
   * Brings all facts up to date.
   *
   * @throws HooklineException after all other scopes are written, if one cannot be computed
   */
  public static void updateAll(ClickHouseClient clickHouse) {
    requireNone(new FactStore(clickHouse).catchUp());
  }

  /**
   * Computes all facts again and compares them with the tables. Writes nothing. A scope whose
   * objects change meanwhile may differ without being wrong.
   *
   * @throws HooklineException if a scope cannot be computed
   */
  public static List<Mismatch> differences(ClickHouseClient clickHouse) {
    return differences(clickHouse, scope -> true);
  }

  /** Like {@link #differences(ClickHouseClient)}, for the selected scopes. */
  public static List<Mismatch> differences(ClickHouseClient clickHouse, Predicate<Scope> selected) {
    FactStore store = new FactStore(clickHouse);
    store.poll();
    List<Mismatch> mismatches = new ArrayList<>();
    Map<Scope, String> errors = new HashMap<>();
    for (Organisation organisation : store.organisations.values()) {
      organisation.plan(store.position.time());
      organisation.backlog.removeIf(selected.negate());
      for (boolean large : List.of(false, true)) {
        Stream.generate(() -> organisation.backlog.take(large))
            .takeWhile(batch -> !batch.isEmpty())
            .forEach(batch -> noteErrors(store.audit(organisation, batch, mismatches), errors));
      }
    }
    requireNone(errors);
    return mismatches;
  }

  /**
   * Computes some scopes again, one at a time, and compares them with the tables. Writes nothing.
   * Any thread may call it.
   *
   * @param scopes some of {@link #smallScopes}
   */
  public List<Mismatch> differences(List<Scope> scopes) {
    List<Mismatch> mismatches = new ArrayList<>();
    for (Scope scope : scopes) {
      List<Task> batch = List.of(Task.whole(scope, Instant.EPOCH));
      audit(organisations.get(scope.org()), batch, mismatches);
    }
    return mismatches;
  }

  /** Returns the scopes of at most 50,000 objects that {@link #update} has seen, sorted. */
  public List<Scope> smallScopes() {
    return organisations.values().stream()
        .flatMap(organisation -> organisation.smallScopes().stream())
        .sorted(Comparator.comparing(Scope::org).thenComparing(Scope::name))
        .toList();
  }

  /**
   * Looks for inserts, updates the small scopes, and publishes the progress. Organisations take
   * turns, with one batch each. It looks for inserts again while batches remain.
   *
   * @return whether objects were inserted since the last call
   */
  public boolean update() {
    boolean hasNewObjects = false;
    do {
      hasNewObjects |= poll();
      RuntimeException failure = null;
      for (Organisation organisation : organisations.values()) {
        try {
          organisation.plan(position.time());
          writeBatch(organisation, /* large= */ false);
        } catch (ClickHouseException e) {
          failure = e;
        }
      }
      publish();
      if (failure != null) {
        throw failure;
      }
    } while (organisations.values().stream().anyMatch(org -> org.backlog.hasSmallBatch()));
    return hasNewObjects;
  }

  /** Updates one large scope or some failed scopes of each organisation, unless throttled. */
  public void updateLarge() {
    for (Organisation organisation : organisations.values()) {
      writeBatch(organisation, /* large= */ true);
    }
  }

  /** Returns how many scopes keep old facts, because they could not be computed. Thread-safe. */
  public int failedScopes() {
    return errors.size();
  }

  /** Returns the last scope of each organisation that the daily check corrected. Thread-safe. */
  public List<Scope> staleScopes() {
    return organisations.values().stream()
        .map(org -> org.lastStaleScope)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Updates all changed scopes at once, and returns why some failed. */
  Map<Scope, String> catchUp() {
    poll();
    for (Organisation organisation : organisations.values()) {
      organisation.plan(position.time());
      do {
        organisation.backlog.endThrottles();
      } while (writeBatch(organisation, /* large= */ false)
          || writeBatch(organisation, /* large= */ true));
    }
    hasWorked.set(true);
    publish();
    return Map.copyOf(errors);
  }

  /** Returns whether there are new objects. Without inserts, it only queries metadata. */
  private boolean poll() {
    Position next = log.position();
    if (next.time().isBefore(position.time())) {
      // The clock was set back, so the times in memory would overstate the progress.
      position = Position.START;
      publishedAt = Instant.EPOCH;
      organisations.values().forEach(Organisation::forgetProgress);
    }
    boolean continues = next.continues(position);
    Position from = continues ? position : Position.START;
    if (!continues) {
      // The objects of the store's own facts may be gone. So these count as another writer's facts.
      writer = RANDOM.nextLong();
    }
    List<Scope> stale = log.staleScopes(from, next, writer);
    List<InsertedRows> inserted = log.objects(from, next);
    List<String> withNewCatalog = log.catalogs(from, next);
    if (!continues) {
      organisations.values().forEach(Organisation::reset);
    }
    stale.forEach(scope -> organisation(scope.org()).addStale(scope));
    inserted.forEach(rows -> organisation(rows.org()).add(rows));
    withNewCatalog.forEach(org -> organisation(org).addCatalog());
    position = next;
    return !inserted.isEmpty();
  }

  private Organisation organisation(String org) {
    return organisations.computeIfAbsent(
        org, name -> new Organisation(clickHouse, name, cache, limits, position.time()));
  }

  /** Returns false if no batch was ready. */
  private boolean writeBatch(Organisation organisation, boolean large) {
    List<Task> batch = organisation.backlog.take(large);
    if (batch.isEmpty()) {
      return false;
    }
    long start = System.nanoTime();
    Map<Scope, Mark> results;
    try {
      ScopeMarks marks = ScopeMarks.read(clickHouse, batch);
      FactWriter rows = new FactWriter(this::insert, marks, writer);
      Update.Environment environment =
          new Update.Environment(cache, beforeStep, large, /* isAudit= */ false);
      results = new Update(clickHouse, organisation, marks, environment, rows).run(batch);
      rows.finish(results);
    } catch (RuntimeException | Error e) {
      // An insert that timed out may still arrive. It must then count as that of another writer.
      writer = RANDOM.nextLong();
      batch.forEach(task -> organisation.backlog.fail(task.scope()));
      throw e;
    }
    noteErrors(results, errors);
    // A busy large scope thus leaves a fifth of the time to readers and other large scopes.
    long throttleNanos = large ? (System.nanoTime() - start) / 4 : 0;
    for (Task task : batch) {
      if (results.containsKey(task.scope())) {
        organisation.backlog.done(task.scope(), throttleNanos);
      } else {
        organisation.backlog.retryAlone(task.scope());
      }
    }
    hasWorked.set(true);
    return true;
  }

  private Map<Scope, Mark> audit(
      Organisation organisation, List<Task> batch, List<Mismatch> mismatches) {
    Map<Mismatch, Long> counts = new LinkedHashMap<>();
    Consumer<StoredRows.Write> counter =
        row -> counts.merge(new Mismatch(row.scope(), row.table().name(), 0), 1L, Long::sum);
    ScopeMarks marks = ScopeMarks.read(clickHouse, batch);
    Update.Environment environment =
        new Update.Environment(cache, beforeStep, /* isLarge= */ true, /* isAudit= */ true);
    Map<Scope, Mark> results =
        new Update(clickHouse, organisation, marks, environment, counter).run(batch);
    counts.forEach((key, rows) -> mismatches.add(new Mismatch(key.scope(), key.table(), rows)));
    return results;
  }

  /** The row without an organisation holds for all of them. */
  private void publish() {
    Instant polledAt = position.time();
    if (hasWorked.getAndSet(false) || polledAt.isAfter(publishedAt.plus(IDLE_PROGRESS_INTERVAL))) {
      Map<String, Instant> progress = new HashMap<>();
      organisations.forEach((org, organisation) -> progress.put(org, organisation.currentAt()));
      progress.put("", progress.values().stream().reduce(polledAt, Timeline::min));
      ByteArrayOutputStream rows = new ByteArrayOutputStream();
      progress.forEach((org, currentAt) -> FactWriter.append(rows, org, currentAt));
      removeFutureProgress();
      insert("fact_progress (org, current_at)", rows.toByteArray());
      publishedAt = polledAt;
    }
  }

  /** The latest time wins a merge, so a row from a wrong clock would replace all true rows. */
  private void removeFutureProgress() {
    String isFuture = "current_at > now64(3)";
    if (!clickHouse.strings(Sql.of("SELECT org FROM fact_progress WHERE " + isFuture)).isEmpty()) {
      Replicas.deleteByHash(clickHouse, "fact_progress", "", isFuture, "");
    }
  }

  private void insert(String table, byte[] rows) {
    beforeStep.accept("insert");
    clickHouse.insert(table, "RowBinary", rows);
  }

  private static void noteErrors(Map<Scope, Mark> results, Map<Scope, String> errors) {
    results.forEach(
        (scope, mark) ->
            errors.compute(scope, (key, old) -> mark.isWritten() ? null : mark.error()));
  }

  private static void requireNone(Map<Scope, String> errors) {
    if (!errors.isEmpty()) {
      Map.Entry<Scope, String> first = errors.entrySet().iterator().next();
      throw HooklineException.error(
          "cannot compute the facts of %d scopes, such as %s in %s: %s"
              .formatted(
                  errors.size(), first.getKey().name(), first.getKey().org(), first.getValue()));
    }
  }
}
