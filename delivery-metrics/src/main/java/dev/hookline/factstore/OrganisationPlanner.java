package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.issue.StatusCategories;
import dev.hookline.facts.scope.DeliveryScope;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.facts.scope.ScopeRouter;
import dev.hookline.factstore.Backlog.Task;
import dev.hookline.factstore.InsertFinder.InsertedRows;
import dev.hookline.model.Issue;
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
 * Turns the inserts of one organisation into {@link Backlog} tasks for the affected scopes. Only
 * one thread may add inserts and call {@link #plan}, but any thread may read.
 */
final class OrganisationPlanner {

  /**
   * The organisation-wide inputs that the delivery rules need in addition to a scope's objects.
   *
   * @param error the reason why no scope can be computed, such as an invalid catalog; normally null
   */
  record Context(Catalog catalog, ScopeRouter router, @Nullable RuntimeException error) {}

  /** Roughly how many times faster a scope is updated if its objects are cached. */
  private static final int CACHED_SPEEDUP = 5;

  final Backlog backlog;

  /**
   * The last scope in which a recomputation from scratch found that incremental updates had left
   * wrong facts; null if there was none.
   */
  volatile @Nullable Scope lastStaleScope;

  /** The status categories of each issue scope, as found by its last full computation. */
  final Map<Scope, StatusCategories> statusCategories = new ConcurrentHashMap<>();

  /**
   * The error message of each scope that does not fit into the heap. These scopes are not loaded
   * again until a restart or a new catalog.
   */
  final Map<Scope, String> tooLarge = new ConcurrentHashMap<>();

  private final ClickHouseClient clickHouse;
  private final String org;
  private final ScopeCache cache;
  private final long incrementalFrom;
  private final CloneNames clones;
  private final List<InsertedRows> inserted = new ArrayList<>();

  /** Each repository's last known delivery scope, used to detect a move to another scope. */
  private final Map<RepositoryKey, Scope> deliveryScopes = new HashMap<>();

  /** The number of inserted rows that each repository contributes to its delivery scope. */
  private final Map<RepositoryKey, Long> deliveryRows = new HashMap<>();

  /**
   * The number of rows inserted for each scope, which is an upper bound of its number of objects.
   */
  private final Map<Scope, Long> sizes = new ConcurrentHashMap<>();

  /** The organisation-wide objects, such as accounts, that {@link ScopeRouter} has been given. */
  private ObjectCache shared = new ObjectCache();

  private volatile Context context;

  /** Whether the next {@link #plan} must queue all scopes, as after a start or a {@link #reset}. */
  private boolean comparesAll = true;

  private boolean hasNewCatalog;
  private Instant plannedUntil;

  /** Creates a planner whose {@link #currentAt} starts at {@code since}. */
  OrganisationPlanner(
      ClickHouseClient clickHouse,
      String org,
      ScopeCache cache,
      FactStore.Limits limits,
      Instant since) {
    this.plannedUntil = since;
    this.clickHouse = clickHouse;
    this.org = org;
    this.cache = cache;
    this.clones = new CloneNames(clickHouse, org);
    this.incrementalFrom = limits.incrementalFrom();
    this.backlog = new Backlog(this::cost, limits.checkDelay(), System::nanoTime);
    this.context = new Context(Catalog.DEFAULT, new ScopeRouter(org, Catalog.DEFAULT), null);
    sizes.put(new Scope(org, Scope.TEAMS), 0L);
  }

  /**
   * Forgets the inserts added so far, for use when rows may have been deleted from the tables. The
   * caller must then add all existing rows again.
   */
  void reset() {
    comparesAll = true;
    inserted.clear();
    deliveryRows.clear();
    sizes.replaceAll((scope, size) -> 0L);
  }

  /**
   * Sets {@link #currentAt} back to the epoch, for use after ClickHouse's clock has jumped
   * backwards. The caller must then {@link #reset} the planner.
   */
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
    // Register the scope even if it has no objects, so that it is retried after the next catalog if
    // it fails now.
    sizes.putIfAbsent(scope, 0L);
    // If all scopes are about to be compared, plan() queues this one once the new router is built.
    if (!comparesAll) {
      backlog.add(wholeTask(scope));
    }
  }

  /**
   * Queues the tasks for all inserts added so far. If ClickHouse fails, the next call tries again.
   */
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

  /**
   * Returns the watermark, which is the time before which all inserts are included in the facts.
   */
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

  /** Returns whether a scope is large enough to be updated incrementally instead of read whole. */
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

  /**
   * Passes the changed organisation-wide objects to the router, and adds tasks for the affected
   * scopes. With {@code fromScratch}, it reads the catalog and builds a new router from all
   * objects.
   */
  private void route(boolean fromScratch, List<Task> tasks) {
    Context previous = context;
    try (ScopeCache.Reservation heap = cache.reserve(/* large= */ true)) {
      Catalog catalog = fromScratch ? StoredCatalog.read(clickHouse, org) : previous.catalog();
      ScopeRouter router = fromScratch ? new ScopeRouter(org, catalog) : previous.router();
      ObjectCache objects = fromScratch ? new ObjectCache() : shared;
      ChangedIds ids =
          fromScratch ? ChangedIds.ALL : ChangedIds.sum(inserted.stream().map(InsertedRows::ids));
      ObjectReader reader = new ObjectReader(clickHouse, org, heap);
      if (!fromScratch) {
        // This comes first, because a failed query after the refresh would lose its changes.
        clones.update(inserted);
      }
      ObjectCache.Delta stored =
          objects.refresh(reader, ObjectSelector.shared(reader, catalog, ids), ids);
      ObjectCache.Delta delta =
          fromScratch ? clones.renameAll(stored.added()) : clones.rename(stored);
      Map<RepositoryKey, RepositoryState> previousStates = statesIn(delta, previous.router());
      ScopeRouter.Changed changed =
          router.apply(delta.removed(), delta.added(), deliveryRows.keySet());
      shared = objects;
      context = new Context(catalog, router, null);
      addTasks(changed, fromScratch, tasks);
      previousStates.forEach((key, state) -> addTasksIfChanged(key, state, tasks));
    } catch (ClickHouseException e) {
      throw e;
    } catch (RuntimeException e) {
      context = new Context(previous.catalog(), previous.router(), e);
    }
    if (fromScratch || context.error() != null) {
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

  /**
   * Returns whether a scope must be recomputed after the catalog was reloaded or routing failed.
   * Unless there was an error, CI scopes are unaffected, and issue scopes are affected only by the
   * {@code issues} section of the catalog.
   */
  private boolean dependsOnChange(Scope scope, Context previous) {
    if (previous.error() != null || context.error() != null) {
      return true;
    }
    return scope.is(Scope.ISSUES)
        ? !previous.catalog().issues().equals(context.catalog().issues())
        : !scope.is(Scope.CI);
  }

  private void addTasks(ScopeRouter.Changed changed, boolean fromScratch, List<Task> tasks) {
    List<Scope> scopes = new ArrayList<>();
    changed.scopes().forEach(name -> scopes.add(new Scope(org, Scope.DELIVERY + name)));
    if (changed.people()) {
      scopes.add(new Scope(org, Scope.TEAMS));
    }
    for (Scope scope : scopes) {
      sizes.putIfAbsent(scope, 0L);
      tasks.add(fromScratch ? wholeTask(scope) : Task.rerouted(scope, plannedUntil));
    }
  }

  /**
   * Adds tasks for a repository's scopes if it was renamed, archived or unarchived. Its name is
   * stored in the facts and selects the catalog's deployment rules, and archiving it ends open
   * waits, such as for a review.
   */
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
    if (areIssuesForCommits(rows)
        || (isOfDelivery(rows.table())
            && (!isOfCi || !context.router().deployingWorkflows(key).isEmpty()))) {
      // Jobs do not count towards the size, because most belong to workflows that do not deploy.
      boolean counts = !isOfCi || rows.table().name().equals(InputTable.RUNS);
      deliveryRows.merge(key, counts ? rows.rows() : 0, Long::sum);
      tasks.add(taskFor(deliveryScope(key), rows));
    }
  }

  /**
   * Returns whether new rows are issues that the delivery scope needs, because a commit may have
   * their number. A repository without commits needs none, unless its scope may be cached.
   */
  private boolean areIssuesForCommits(InsertedRows rows) {
    RepositoryKey key = rows.repository();
    return rows.table().type() == Issue.class
        && key.numbersIssuesLikePullRequests()
        && (deliveryRows.containsKey(key) || isIncremental(deliveryScope(key)));
  }

  /** Returns whether a repository's delivery scope may need the rows of a table. */
  private static boolean isOfDelivery(InputTable<?> table) {
    return table.group().equals(InputTable.RUNS) || InputTable.DELIVERY.contains(table);
  }

  /**
   * Recalculates the size of each delivery scope that has a task. If a repository has moved from
   * one scope to another, it adds tasks for both scopes.
   *
   * @return the scopes that a repository has moved into or out of
   */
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
