package dev.hookline.factstore;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.FeedReader;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.factstore.Backlog.Task;
import dev.hookline.factstore.InsertFinder.InsertedRows;
import dev.hookline.factstore.ScopeMarks.Mark;
import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the fact tables up to date by recomputing the facts of each scope whose objects have
 * changed. A new store compares every scope with the tables, so it needs no state from an earlier
 * store. Several stores may run at once.
 *
 * <p>One thread calls {@link #update} repeatedly, and a second thread calls {@link #updateLarge}.
 * Both methods throw if ClickHouse fails, and may then be called again.
 */
public final class FactStore {

  /** The number of missing, wrong or surplus rows that one scope has in one fact table. */
  public record Mismatch(Scope scope, String table, long rows) {}

  /**
   * The memory limit and the thresholds of a store.
   *
   * @param heapBytes the heap budget for the cache and the running computations
   * @param incrementalFrom the number of objects from which a scope is updated incrementally
   * @param checkDelay the time from an incremental update in memory until the scope is verified by
   *     recomputing it from scratch
   */
  record Limits(long heapBytes, long incrementalFrom, Duration checkDelay) {
    static final Limits DEFAULT = ofHeap(Runtime.getRuntime().maxMemory());

    /**
     * Returns the limits for a JVM heap of the given size. The store gets up to 70 % of it, and
     * normally leaves at least 64 MiB to the write buffers and the worker's other tasks.
     */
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
  private final FeedReader feed;
  private final InsertFinder inserts;
  private final Map<String, OrganisationPlanner> organisations = new ConcurrentSkipListMap<>();
  private final Map<Scope, String> errors = new ConcurrentHashMap<>();
  private final AtomicBoolean hasWorked = new AtomicBoolean(true);
  private final AtomicBoolean hasWritten = new AtomicBoolean();
  private volatile long writer = RANDOM.nextLong();
  private FeedPosition position = FeedPosition.START;
  private Instant publishedAt = Instant.EPOCH;
  private volatile Map<String, Instant> published = Map.of();

  /** Creates a store. The client must be that of ClickHouse's writer user. */
  public FactStore(ClickHouseClient clickHouse) {
    this(clickHouse, Limits.DEFAULT, step -> {});
  }

  /** Creates a store that shares the positions of the change feed with other readers. */
  public FactStore(ClickHouseClient clickHouse, Supplier<FeedPosition> feed) {
    this(clickHouse, feed, Limits.DEFAULT, step -> {});
  }

  /**
   * Creates a store with a hook for tests.
   *
   * @param beforeStep is called with "insert" before each insert, with the scope's name before each
   *     computation, and with "part of " and the scope's kind before each incremental update
   */
  FactStore(ClickHouseClient clickHouse, Limits limits, Consumer<String> beforeStep) {
    this(clickHouse, () -> FeedPosition.read(clickHouse), limits, beforeStep);
  }

  private FactStore(
      ClickHouseClient clickHouse,
      Supplier<FeedPosition> feed,
      Limits limits,
      Consumer<String> beforeStep) {
    this.clickHouse = clickHouse;
    this.feed = new FeedReader(clickHouse, feed);
    this.limits = limits;
    this.beforeStep = beforeStep;
    this.inserts = new InsertFinder(clickHouse);
    this.cache = new ScopeCache(limits.heapBytes());
  }

  /**
   * Brings all facts up to date.
   *
   * @throws HooklineException if a scope cannot be computed; all other scopes are written first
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
    for (OrganisationPlanner organisation : store.organisations.values()) {
      organisation.plan(store.position.readAt());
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
   * Recomputes the given scopes one at a time, and returns how the stored facts differ. A scope
   * that cannot be computed is skipped. It writes nothing, and may be called from any thread.
   *
   * @param scopes a subset of {@link #smallScopes}
   */
  public List<Mismatch> differences(List<Scope> scopes) {
    List<Mismatch> mismatches = new ArrayList<>();
    for (Scope scope : scopes) {
      List<Task> batch = List.of(Task.whole(scope, Instant.EPOCH));
      Optional.ofNullable(organisations.get(scope.org()))
          .ifPresent(organisation -> audit(organisation, batch, mismatches));
    }
    return mismatches;
  }

  /**
   * Returns the small scopes (at most 50,000 objects) that {@link #update} has seen, sorted by
   * organisation and name.
   */
  public List<Scope> smallScopes() {
    return organisations.values().stream()
        .flatMap(organisation -> organisation.smallScopes().stream())
        .sorted(Comparator.comparing(Scope::org).thenComparing(Scope::name))
        .toList();
  }

  /**
   * Polls for inserts, updates the affected {@link #smallScopes small scopes}, and records the
   * progress in {@code fact_progress}. Each round computes one batch per organisation, and the
   * rounds continue until no small scope is ready to be computed.
   *
   * @return whether objects were inserted since the last call
   */
  public boolean update() {
    boolean hasNewObjects = false;
    do {
      hasNewObjects |= poll();
      RuntimeException failure = null;
      for (OrganisationPlanner organisation : organisations.values()) {
        try {
          organisation.plan(position.readAt());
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

  /**
   * Does the slow work that {@link #update} leaves out. For each organisation, it computes one
   * batch: a large scope, a retry of failed scopes, or a daily check. To leave time for other work,
   * the scopes of that batch are then skipped for a quarter of the time that it took.
   */
  public void updateLarge() {
    for (OrganisationPlanner organisation : organisations.values()) {
      writeBatch(organisation, /* large= */ true);
    }
  }

  /** Returns the rows that this store last wrote to {@code fact_progress}. Thread-safe. */
  public Map<String, Instant> publishedProgress() {
    return published;
  }

  /** Returns the number of scopes that could not be computed. Thread-safe. */
  public int failedScopes() {
    return errors.size();
  }

  /**
   * Returns the scopes in which a daily check found that an incremental update had left wrong
   * facts. Only the latest such scope of each organisation is listed. Thread-safe.
   */
  public List<Scope> staleScopes() {
    return organisations.values().stream()
        .map(org -> org.lastStaleScope)
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Updates all changed scopes, small and large, and returns the error of each scope that failed.
   */
  Map<Scope, String> catchUp() {
    poll();
    for (OrganisationPlanner organisation : organisations.values()) {
      organisation.plan(position.readAt());
      do {
        organisation.backlog.endThrottles();
      } while (writeBatch(organisation, /* large= */ false)
          || writeBatch(organisation, /* large= */ true));
    }
    hasWorked.set(true);
    publish();
    return Map.copyOf(errors);
  }

  /**
   * Passes new inserts to the organisations' planners, and returns whether there were new objects.
   * If nothing was inserted, it sends no query.
   */
  private boolean poll() {
    // The facts that were just written may be stale already, or mixed with another writer's.
    FeedPosition next = hasWritten.getAndSet(false) ? feed.refresh() : feed.poll();
    if (next.readAt().isBefore(position.readAt())) {
      // The clock was set back, so the times in memory would overstate the progress.
      position = FeedPosition.START;
      organisations.values().forEach(OrganisationPlanner::forgetProgress);
    }
    boolean continues = InsertFinder.continues(position, next);
    FeedPosition from = continues ? position : FeedPosition.START;
    if (!continues) {
      // Objects may have vanished, which would make the facts that this store wrote stale. With a
      // new writer id, those facts look like another writer's, and so are recomputed.
      writer = RANDOM.nextLong();
      publishedAt = Instant.EPOCH;
    }
    List<Scope> stale = inserts.staleScopes(from, next, writer);
    List<InsertedRows> inserted = inserts.objects(from, next);
    List<String> withNewCatalog = inserts.catalogs(from, next);
    if (!continues) {
      // An organisation without any row has been deleted.
      Set<String> known = new HashSet<>(withNewCatalog);
      stale.forEach(scope -> known.add(scope.org()));
      inserted.forEach(rows -> known.add(rows.org()));
      organisations.values().forEach(OrganisationPlanner::reset);
      organisations.keySet().retainAll(known);
      errors.keySet().removeIf(scope -> !known.contains(scope.org()));
    }
    stale.forEach(scope -> organisation(scope.org()).addStale(scope));
    inserted.forEach(rows -> organisation(rows.org()).add(rows));
    withNewCatalog.forEach(org -> organisation(org).addCatalog());
    position = next;
    return !inserted.isEmpty();
  }

  private OrganisationPlanner organisation(String org) {
    return organisations.computeIfAbsent(
        org, name -> new OrganisationPlanner(clickHouse, name, cache, limits, position.readAt()));
  }

  /** Computes and writes the organisation's next batch. Returns false if no batch was ready. */
  private boolean writeBatch(OrganisationPlanner organisation, boolean large) {
    List<Task> batch = organisation.backlog.take(large);
    if (batch.isEmpty()) {
      return false;
    }
    long start = System.nanoTime();
    Map<Scope, Mark> results;
    try {
      ScopeMarks marks = ScopeMarks.read(clickHouse, batch);
      FactWriter rows = new FactWriter(this::insert, marks, writer);
      BatchUpdater.Environment environment =
          new BatchUpdater.Environment(cache, beforeStep, large, /* isAudit= */ false);
      results = new BatchUpdater(clickHouse, organisation, marks, environment, rows).run(batch);
      rows.finish(results);
    } catch (RuntimeException | Error e) {
      // An insert that timed out may still arrive. With a new writer id, its rows look like another
      // writer's, so their scope is recomputed.
      writer = RANDOM.nextLong();
      batch.forEach(task -> organisation.backlog.fail(task.scope()));
      throw e;
    }
    noteErrors(results, errors);
    // The pause keeps a busy large scope from using more than four fifths of the time, which leaves
    // the rest to readers and other large scopes.
    long throttleNanos = large ? (System.nanoTime() - start) / 4 : 0;
    for (Task task : batch) {
      if (results.containsKey(task.scope())) {
        organisation.backlog.done(task.scope(), throttleNanos);
      } else {
        organisation.backlog.retryAlone(task.scope());
      }
    }
    hasWorked.set(true);
    hasWritten.set(true);
    return true;
  }

  private Map<Scope, Mark> audit(
      OrganisationPlanner organisation, List<Task> batch, List<Mismatch> mismatches) {
    Map<Mismatch, Long> counts = new LinkedHashMap<>();
    Consumer<StoredRows.Write> counter =
        row -> counts.merge(new Mismatch(row.scope(), row.table().name(), 0), 1L, Long::sum);
    ScopeMarks marks = ScopeMarks.read(clickHouse, batch);
    BatchUpdater.Environment environment =
        new BatchUpdater.Environment(cache, beforeStep, /* isLarge= */ true, /* isAudit= */ true);
    Map<Scope, Mark> results =
        new BatchUpdater(clickHouse, organisation, marks, environment, counter).run(batch);
    counts.forEach((key, rows) -> mismatches.add(new Mismatch(key.scope(), key.table(), rows)));
    return results;
  }

  /**
   * Writes to {@code fact_progress} up to which time each organisation's facts are current. An
   * extra row with an empty {@code org} has the earliest of these times. If no batch was computed,
   * it writes only once the position has advanced by 10 seconds.
   */
  private void publish() {
    Instant polledAt = position.readAt();
    if (hasWorked.getAndSet(false) || polledAt.isAfter(publishedAt.plus(IDLE_PROGRESS_INTERVAL))) {
      Map<String, Instant> progress = new HashMap<>();
      organisations.forEach((org, organisation) -> progress.put(org, organisation.currentAt()));
      progress.put("", progress.values().stream().reduce(polledAt, Timeline::min));
      ByteArrayOutputStream rows = new ByteArrayOutputStream();
      progress.forEach((org, currentAt) -> FactWriter.append(rows, org, currentAt));
      if (publishedAt.equals(Instant.EPOCH)) {
        removeFutureProgress();
      }
      insert("fact_progress (org, current_at)", rows.toByteArray());
      publishedAt = polledAt;
      published = progress;
    }
  }

  /**
   * Deletes the rows of {@code fact_progress} whose time lies in the future. Such a row comes from
   * a wrong clock, and would replace the correct rows, because ClickHouse keeps the latest time
   * when it merges parts.
   */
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
