package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.issue.StatusCategories;
import dev.hookline.facts.scope.DeliveryScope;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.facts.scope.ScopeRouter;
import dev.hookline.factstore.Backlog.Task;
import dev.hookline.factstore.InsertLog.InsertedRows;
import dev.hookline.model.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the inserts of one organisation into tasks for its scopes. One thread adds inserts and
 * calls {@link #plan}. Any thread may read.
 */
final class Organisation {

  /**
   * What the rules need beside the objects of a scope.
   *
   * @param error why no scope can be computed, such as an invalid catalog
   */
  record Context(Catalog catalog, ScopeRouter router, @Nullable RuntimeException error) {}

  /** Computing an object in memory costs about this many times less than reading it. */
  private static final int CACHED_SPEEDUP = 5;

  final Backlog backlog;

  /** The last scope whose facts the daily check had to correct. */
  volatile @Nullable Scope lastStaleScope;

  /** The categories of each scope of issues, from its last full computation. */
  final Map<Scope, StatusCategories> statusCategories = new ConcurrentHashMap<>();

  /** Why scopes do not fit the heap. They are not loaded again until a start or a new catalog. */
  final Map<Scope, String> tooLarge = new ConcurrentHashMap<>();

  private final ClickHouseClient clickHouse;
  private final String org;
  private final ScopeCache cache;
  private final long incrementalFrom;
  private final List<InsertedRows> inserted = new ArrayList<>();

  /** The last scope of each repository, to notice when scopes are regrouped. */
  private final Map<RepositoryKey, Scope> deliveryScopes = new HashMap<>();

  /** Like {@link #sizes}, for each repository of the delivery scopes. */
  private final Map<RepositoryKey, Long> deliveryRows = new HashMap<>();

  /** The rows that were inserted for each scope. That is at least the number of its objects. */
  private final Map<Scope, Long> sizes = new ConcurrentHashMap<>();

  /** The objects that the router has. */
  private ObjectCache shared = new ObjectCache();

  private volatile Context context;

  /** True from a start or a {@link #reset} until all scopes have a task. */
  private boolean comparesAll = true;

  private boolean hasNewCatalog;
  private Instant plannedUntil;

  /** The organisation has no inserts before {@code since}. */
  Organisation(
      ClickHouseClient clickHouse,
      String org,
      ScopeCache cache,
      FactStore.Limits limits,
      Instant since) {
    this.plannedUntil = since;
    this.clickHouse = clickHouse;
    this.org = org;
    this.cache = cache;
    this.incrementalFrom = limits.incrementalFrom();
    this.backlog = new Backlog(this::cost, limits.checkDelay(), System::nanoTime);
    this.context = new Context(Catalog.DEFAULT, new ScopeRouter(org, Catalog.DEFAULT), null);
    sizes.put(new Scope(org, Scope.TEAMS), 0L);
  }

  /** Forgets what it has read, because rows may have vanished. All rows must be added again. */
  void reset() {
    comparesAll = true;
    inserted.clear();
    deliveryRows.clear();
    sizes.replaceAll((scope, size) -> 0L);
  }

  /** Claims no progress until all scopes have been compared after the next {@link #reset}. */
  void forgetProgress() {
    plannedUntil = Instant.EPOCH;
  }

  void add(InsertedRows rows) {
    inserted.add(rows);
    if (isOfDelivery(rows.table())) {
      deliveryRows.putIfAbsent(rows.repository(), 0L);
    }
  }

  void addCatalog() {
    hasNewCatalog = true;
  }

  void addStale(Scope scope) {
    // A scope without objects that fails now must also be compared after the next catalog.
    sizes.putIfAbsent(scope, 0L);
    // Otherwise the scope's task must wait for the new router.
    if (!comparesAll) {
      backlog.add(wholeTask(scope));
    }
  }

  /** Adds the tasks for all inserts so far. If ClickHouse fails, the next call adds them. */
  void plan(Instant polledAt) {
    if (comparesAll || hasNewCatalog || !inserted.isEmpty()) {
      List<Task> tasks = new ArrayList<>();
      route(comparesAll || hasNewCatalog || context.error() != null, tasks);
      inserted.forEach(rows -> addTasks(rows, tasks));
      backlog.addAll(tasks, updateDeliveryScopes(tasks));
      inserted.clear();
      comparesAll = false;
      hasNewCatalog = false;
    }
    plannedUntil = polledAt;
  }

  /** Returns the watermark: the facts include all earlier inserts. */
  Instant currentAt() {
    return backlog.currentAt(plannedUntil);
  }

  Context context() {
    return context;
  }

  List<Scope> smallScopes() {
    return sizes.keySet().stream().filter(scope -> !isLarge(scope)).toList();
  }

  boolean isLarge(Scope scope) {
    return size(scope) > Backlog.MAX_BATCH_OBJECTS;
  }

  /** Returns whether a scope has so many objects that an event should not read them all. */
  boolean isIncremental(Scope scope) {
    return size(scope) >= incrementalFrom;
  }

  private long size(Scope scope) {
    return sizes.getOrDefault(scope, 0L);
  }

  private long cost(Task task) {
    Scope scope = task.scope();
    if (!isIncremental(scope) || !task.ids().isComplete()) {
      return size(scope);
    } else if (!scope.is(Scope.DELIVERY)) {
      return incrementalFrom;
    }
    return cache.contains(scope) ? size(scope) / CACHED_SPEEDUP : size(scope);
  }

  /** Gives the changed shared objects to the router, or all of them to a new router. */
  private void route(boolean fromNothing, List<Task> tasks) {
    Context previous = context;
    try (ScopeCache.Reservation heap = cache.reserve(/* large= */ true)) {
      Catalog catalog = fromNothing ? StoredCatalog.read(clickHouse, org) : previous.catalog();
      ScopeRouter router = fromNothing ? new ScopeRouter(org, catalog) : previous.router();
      ObjectCache objects = fromNothing ? new ObjectCache() : shared;
      ChangedIds ids =
          fromNothing ? ChangedIds.ALL : ChangedIds.sum(inserted.stream().map(InsertedRows::ids));
      ObjectReader reader = new ObjectReader(clickHouse, org, heap);
      ObjectCache.Delta delta =
          objects.refresh(reader, Selections.shared(reader, catalog, ids), ids);
      Map<RepositoryKey, RepositoryState> previousStates = statesIn(delta, previous.router());
      ScopeRouter.Changed changed =
          router.apply(delta.removed(), delta.added(), deliveryRows.keySet());
      shared = objects;
      context = new Context(catalog, router, null);
      addTasks(changed, fromNothing, tasks);
      previousStates.forEach((key, state) -> addTasksIfChanged(key, state, tasks));
    } catch (ClickHouseException e) {
      throw e;
    } catch (RuntimeException e) {
      context = new Context(previous.catalog(), previous.router(), e);
    }
    if (fromNothing || context.error() != null) {
      tooLarge.clear();
      sizes.keySet().stream()
          .filter(scope -> comparesAll || dependsOnChange(scope, previous))
          .forEach(scope -> tasks.add(wholeTask(scope)));
    }
  }

  private record RepositoryState(String name, boolean isArchived) {
    static RepositoryState of(RepositoryKey key, ScopeRouter router) {
      return new RepositoryState(router.nameOf(key), router.isArchived(key));
    }
  }

  private static Map<RepositoryKey, RepositoryState> statesIn(
      ObjectCache.Delta delta, ScopeRouter router) {
    return Stream.concat(delta.removed().stream(), delta.added().stream())
        .filter(Repository.class::isInstance)
        .map(RepositoryKey::of)
        .distinct()
        .collect(Collectors.toMap(key -> key, key -> RepositoryState.of(key, router)));
  }

  /** Returns whether a new context may change the facts of a scope that keeps its name. */
  private boolean dependsOnChange(Scope scope, Context previous) {
    if (previous.error() != null || context.error() != null) {
      return true;
    }
    return scope.is(Scope.ISSUES)
        ? !previous.catalog().issues().equals(context.catalog().issues())
        : !scope.is(Scope.CI);
  }

  private void addTasks(ScopeRouter.Changed changed, boolean fromNothing, List<Task> tasks) {
    List<Scope> scopes = new ArrayList<>();
    changed.scopes().forEach(name -> scopes.add(new Scope(org, Scope.DELIVERY + name)));
    if (changed.people()) {
      scopes.add(new Scope(org, Scope.TEAMS));
    }
    for (Scope scope : scopes) {
      sizes.putIfAbsent(scope, 0L);
      tasks.add(fromNothing ? wholeTask(scope) : Task.rerouted(scope, plannedUntil));
    }
  }

  /** The name is in each row, and decides which workflows deploy. Archiving ends all waits. */
  private void addTasksIfChanged(RepositoryKey key, RepositoryState previous, List<Task> tasks) {
    if (!RepositoryState.of(key, context.router()).equals(previous)) {
      Stream.of(Scope.of(org, Scope.CI, key), Scope.of(org, Scope.ISSUES, key), deliveryScope(key))
          .filter(sizes::containsKey)
          .forEach(scope -> tasks.add(wholeTask(scope)));
    }
  }

  private void addTasks(InsertedRows rows, List<Task> tasks) {
    RepositoryKey key = rows.repository();
    boolean isOfCi = rows.table().group().equals(InputTable.RUNS);
    if (isOfCi || rows.table().group().equals(InputTable.ISSUES)) {
      Scope scope = Scope.of(org, isOfCi ? Scope.CI : Scope.ISSUES, key);
      sizes.merge(scope, rows.rows(), Long::sum);
      tasks.add(taskFor(scope, rows));
    }
    if (isOfDelivery(rows.table())
        && (!isOfCi || !context.router().deployingWorkflows(key).isEmpty())) {
      // Most jobs are of workflows that do not deploy.
      boolean counts = !isOfCi || rows.table().name().equals(InputTable.RUNS);
      deliveryRows.merge(key, counts ? rows.rows() : 0, Long::sum);
      tasks.add(taskFor(deliveryScope(key), rows));
    }
  }

  /** Returns whether a repository's delivery scope may need the rows of a table. */
  private static boolean isOfDelivery(InputTable<?> table) {
    return table.group().equals(InputTable.RUNS) || InputTable.DELIVERY.contains(table);
  }

  /** Sums up the size of each delivery scope with a task, and returns those that were regrouped. */
  private Set<Scope> updateDeliveryScopes(List<Task> tasks) {
    Set<Scope> regrouped = new HashSet<>();
    for (Scope scope : tasks.stream().map(Task::scope).distinct().toList()) {
      if (scope.is(Scope.DELIVERY)) {
        DeliveryScope delivery = context.router().scope(scope.key());
        long size = delivery.routedObjects();
        for (RepositoryKey key : delivery.repositories()) {
          size += deliveryRows.getOrDefault(key, 0L);
          Scope previous = deliveryScopes.put(key, scope);
          if (previous != null && !previous.equals(scope)) {
            regrouped.addAll(List.of(previous, scope));
          }
        }
        sizes.put(scope, size);
      }
    }
    regrouped.forEach(scope -> tasks.add(wholeTask(scope)));
    return regrouped;
  }

  private Scope deliveryScope(RepositoryKey key) {
    return new Scope(org, Scope.DELIVERY + context.router().scopeOf(key));
  }

  private Task taskFor(Scope scope, InsertedRows rows) {
    return comparesAll
        ? wholeTask(scope)
        : new Task(scope, plannedUntil, rows.ids(), /* isRerouted= */ false, /* isUrgent= */ true);
  }

  private Task wholeTask(Scope scope) {
    return Task.whole(scope, plannedUntil);
  }
}
