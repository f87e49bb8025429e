package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.issue.StatusCategories;
import dev.hookline.facts.people.PeopleFacts;
import dev.hookline.facts.scope.DeliveryScope;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.factstore.Backlog.Task;
import dev.hookline.factstore.ScopeCache.Reservation;
import dev.hookline.factstore.ScopeMarks.Mark;
import dev.hookline.model.ModelObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recomputes one batch of an organisation's scopes, and emits the rows that differ from the tables.
 *
 * <p>Small scopes are read in full, with one query per table for the whole batch. A scope with many
 * objects is updated {@link OrganisationPlanner#isIncremental incrementally} where possible: a
 * delivery scope from the cache, and a CI or issue scope by reading only its changed objects.
 */
final class BatchUpdater {

  private static final Logger LOG = LoggerFactory.getLogger(BatchUpdater.class);

  /** The fact tables of CI and issue scopes, whose rows can be selected by run id or issue id. */
  private static final Map<String, Set<String>> PART_TABLES =
      Map.of(
          Scope.CI, Set.of("fact_workflow_runs", "fact_workflow_jobs"),
          Scope.ISSUES, Set.of("fact_issues", "fact_issue_transitions"));

  private final Map<Scope, Mark> results = new HashMap<>();

  /** The checksum of the fact rows of each scope that ran out of heap during its update. */
  private final Map<Scope, Long> abortedChecksums = new HashMap<>();

  private final ClickHouseClient clickHouse;
  private final OrganisationPlanner organisation;
  private final OrganisationPlanner.Context context;
  private final ScopeMarks marks;
  private final Environment environment;
  private final Consumer<StoredRows.Write> writes;

  /**
   * The settings with which a batch is computed.
   *
   * @param beforeScope a test hook that is called before each computation and incremental update
   * @param isLarge whether the update may read a large scope whole, and use the whole heap budget
   * @param isAudit whether the update only compares, and so must not change the state in memory
   */
  record Environment(
      ScopeCache cache, Consumer<String> beforeScope, boolean isLarge, boolean isAudit) {}

  BatchUpdater(
      ClickHouseClient clickHouse,
      OrganisationPlanner organisation,
      ScopeMarks marks,
      Environment environment,
      Consumer<StoredRows.Write> writes) {
    this.clickHouse = clickHouse;
    this.organisation = organisation;
    this.context = organisation.context();
    this.marks = marks;
    this.environment = environment;
    this.writes = writes;
  }

  /**
   * Computes the batch, and returns each scope's new state for {@code fact_scopes}. A scope that is
   * missing from the result must be retried as a large scope.
   */
  Map<Scope, Mark> run(List<Task> tasks) {
    List<Scope> whole = new ArrayList<>();
    for (Task task : tasks) {
      Scope scope = task.scope();
      if (task.isCheck() && environment.cache().contains(scope)) {
        withHeap(List.of(scope), heap -> check(scope, heap));
        continue;
      }
      if (!environment.isAudit() && !(task.ids().isComplete() && isWorthCaching(task))) {
        environment.cache().remove(scope);
      }
      if (context.error() != null) {
        fail(scope, context.error().toString());
      } else if (organisation.tooLarge.containsKey(scope)) {
        fail(scope, organisation.tooLarge.get(scope));
      } else if (scope.is(Scope.DELIVERY) && isWorthCaching(task)) {
        withHeap(List.of(scope), heap -> updateCached(task, heap));
      } else if (isPartial(task)) {
        withHeap(List.of(scope), heap -> updatePart(task, heap));
      } else if (environment.isLarge() || !organisation.isLarge(scope)) {
        whole.add(scope);
      }
    }
    if (!whole.isEmpty()) {
      withHeap(whole, heap -> updateWhole(whole, heap));
    }
    return results;
  }

  private boolean isWorthCaching(Task task) {
    return !environment.isAudit()
        && organisation.isIncremental(task.scope())
        && (task.isUrgent() || organisation.isLarge(task.scope()));
  }

  /**
   * Returns whether it is enough to recompute a scope's changed CI runs or issues. It is not enough
   * after a failed update, because the scope's other rows may then be wrong.
   */
  private boolean isPartial(Task task) {
    return (task.scope().is(Scope.CI) || task.scope().is(Scope.ISSUES))
        && organisation.isIncremental(task.scope())
        && task.ids().isComplete()
        && marks.of(task.scope()).isWritten();
  }

  private void updateWhole(List<Scope> scopes, Reservation heap) {
    ObjectReader reader = reader(scopes.get(0), heap);
    Map<Scope, ScopeComputation> byScope = new HashMap<>();
    Map<String, List<Scope>> byKind = scopes.stream().collect(Collectors.groupingBy(Scope::kind));
    byKind.forEach((kind, ofKind) -> byScope.putAll(load(kind, ofKind, reader)));
    Map<Scope, StoredRows> stored =
        StoredRows.read(clickHouse, scopes, marks.tablesWithRows(), Conditions.ALL, heap);
    for (Scope scope : scopes) {
      compare(
          scope, byScope.getOrDefault(scope, ScopeComputation.NONE), stored.remove(scope), 0, heap);
      // A delivery computation retains all its intermediate state, so free it before the next
      // scope.
      byScope.remove(scope);
    }
  }

  private Map<Scope, ScopeComputation> load(String kind, List<Scope> scopes, ObjectReader reader) {
    Map<Scope, ScopeComputation> byScope = new HashMap<>();
    switch (kind) {
      case Scope.TEAMS ->
          byScope.put(
              scopes.get(0),
              facts ->
                  PeopleFacts.compute(scopes.get(0).org(), context.router().people())
                      .forEach(facts));
      case Scope.DELIVERY -> byScope.putAll(loadDelivery(scopes, reader));
      case Scope.CI -> byScope.putAll(ci().load(reader, scopes, organisation::isLarge));
      case Scope.ISSUES ->
          IssueScopeLoader.load(reader, scopes, Conditions.ALL)
              .forEach(
                  (scope, project) -> {
                    StatusCategories categories =
                        StatusCategories.of(project.issues(), project.transitions());
                    if (!environment.isAudit()) {
                      organisation.statusCategories.put(scope, categories);
                    }
                    byScope.put(scope, project.computation(scope, context, categories));
                  });
      default -> {}
    }
    return byScope;
  }

  private Map<Scope, ScopeComputation> loadDelivery(List<Scope> scopes, ObjectReader reader) {
    Map<Scope, ScopeComputation> byScope = new HashMap<>();
    Map<RepositoryKey, List<ModelObject>> objectsOfScope = new HashMap<>();
    for (Scope scope : scopes) {
      DeliveryScope snapshot = context.router().scope(scope.key());
      List<ModelObject> objects = new ArrayList<>();
      snapshot.repositories().forEach(key -> objectsOfScope.put(key, objects));
      byScope.put(
          scope, recordingLookups(scope, snapshot, facts -> snapshot.compute(objects, facts)));
    }
    ObjectSelector.ofRepositories(reader, context.router(), objectsOfScope.keySet(), ChangedIds.ALL)
        .forEach(
            (type, condition) ->
                reader
                    .read(type, condition)
                    .forEach(object -> objectsOfScope.get(RepositoryKey.of(object)).add(object)));
    return byScope;
  }

  /** Updates a delivery scope from its cache entry, or reads it whole and creates the entry. */
  private void updateCached(Task task, Reservation heap) {
    DeliveryScope snapshot = context.router().scope(task.scope().key());
    ScopeCache.Entry cached = takeIfValid(task.scope(), snapshot);
    if (cached == null) {
      startCached(task.scope(), snapshot, heap);
    } else {
      continueCached(task, snapshot, cached, heap);
    }
  }

  /**
   * Removes and returns the scope's cache entry. Returns null if there is none, or if it is
   * outdated because the set of workflows that count as deployments has changed.
   */
  private ScopeCache.@Nullable Entry takeIfValid(Scope scope, DeliveryScope snapshot) {
    ScopeCache.Entry cached = environment.cache().remove(scope);
    return cached != null && cached.workflows().equals(workflowsOf(snapshot)) ? cached : null;
  }

  private void startCached(Scope scope, DeliveryScope snapshot, Reservation heap) {
    ObjectCache objects = new ObjectCache();
    refresh(objects, scope, snapshot, ChangedIds.ALL, heap);
    long bytesPerObject = heap.bytes() / Math.max(1, objects.size());
    StoredRows rows = readRows(scope, Conditions.ALL, heap);
    ScopeCache.Entry entry =
        new ScopeCache.Entry(workflowsOf(snapshot), objects, snapshot, rows, bytesPerObject);
    computeAndKeep(scope, entry, entry::computeFromScratch, heap);
  }

  /** Reads only the changed objects, and compares the new facts with the cached row hashes. */
  private void continueCached(
      Task task, DeliveryScope snapshot, ScopeCache.Entry cached, Reservation heap) {
    Scope scope = task.scope();
    heap.takeOver(cached.bytes());
    environment.beforeScope().accept("part of " + scope.kind());
    ObjectCache.Delta delta = refresh(cached.objects(), scope, snapshot, task.ids(), heap);
    if (delta.isEmpty() && !task.isRerouted()) {
      results.put(scope, Mark.written(cached.rows().checksum()));
      keep(scope, cached, heap);
      return;
    }
    ScopeCache.Entry entry = cached.with(snapshot);
    ScopeComputation computation =
        facts -> {
          if (!snapshot.update(cached.computed(), delta.removed(), delta.added())) {
            entry.computeFromScratch(facts);
          }
        };
    computeAndKeep(scope, entry, computation, heap);
    organisation.backlog.scheduleCheck(scope);
  }

  /**
   * Runs the daily check, which recomputes a scope from scratch from its cached objects. The input
   * is unchanged, so any difference means that an incremental update left stale facts.
   */
  private void check(Scope scope, Reservation heap) {
    ScopeCache.Entry entry = environment.cache().remove(scope);
    if (entry != null) {
      long checksum = entry.rows().checksum();
      heap.takeOver(entry.bytes());
      computeAndKeep(scope, entry, entry::computeFromScratch, heap);
      if (entry.rows().checksum() != checksum) {
        organisation.lastStaleScope = scope;
      }
    }
  }

  private void computeAndKeep(
      Scope scope, ScopeCache.Entry entry, ScopeComputation computation, Reservation heap) {
    compare(scope, recordingLookups(scope, entry.computed(), computation), entry.rows(), 0, heap);
    keep(scope, entry, heap);
  }

  private void keep(Scope scope, ScopeCache.Entry entry, Reservation heap) {
    heap.close();
    if (results.get(scope).isWritten()) {
      environment.cache().put(scope, entry);
    }
  }

  private Map<RepositoryKey, List<String>> workflowsOf(DeliveryScope snapshot) {
    return snapshot.repositories().stream()
        .collect(Collectors.toMap(key -> key, context.router()::deployingWorkflows));
  }

  private ObjectCache.Delta refresh(
      ObjectCache objects, Scope scope, DeliveryScope snapshot, ChangedIds ids, Reservation heap) {
    ObjectReader reader = reader(scope, heap);
    Set<RepositoryKey> keys = snapshot.repositories();
    return objects.refresh(
        reader, ObjectSelector.ofRepositories(reader, context.router(), keys, ids), ids);
  }

  /**
   * Recomputes only the changed CI runs or issues. If the whole scope must be recomputed instead,
   * it records no result, so that the scope is retried.
   */
  private void updatePart(Task task, Reservation heap) {
    Scope scope = task.scope();
    ObjectReader reader = reader(scope, heap);
    Sql part;
    ScopeComputation computation;
    if (scope.is(Scope.CI)) {
      Set<String> runIds =
          CiScopeLoader.withRelatives(reader, scope, task.ids().idsOf(InputTable.RUNS));
      if (runIds.size() > CiScopeLoader.RUNS_PER_PAGE) {
        return;
      }
      part = Conditions.in("run_id", runIds);
      computation = ci().loadRuns(reader, scope, runIds);
    } else {
      part = Conditions.in("id", task.ids().idsOf(InputTable.ISSUES));
      IssueScopeLoader.Project project =
          IssueScopeLoader.load(reader, List.of(scope), part).get(scope);
      StatusCategories categories = organisation.statusCategories.get(scope);
      if (categories == null || !categories.agreeWith(project.issues(), project.transitions())) {
        return;
      }
      computation = project.computation(scope, context, categories);
    }
    environment.beforeScope().accept("part of " + scope.kind());
    StoredRows rows = readRows(scope, part, heap);
    compare(scope, computation, rows, marks.of(scope).checksum() - rows.checksum(), heap);
  }

  private CiScopeLoader ci() {
    return new CiScopeLoader(clickHouse, context.router(), this::reserve);
  }

  private Reservation reserve() {
    return environment.cache().reserve(environment.isLarge());
  }

  /** Wraps a computation so that the router learns which account and repository names it used. */
  private ScopeComputation recordingLookups(
      Scope scope, DeliveryScope snapshot, ScopeComputation computation) {
    return facts -> {
      computation.compute(facts);
      if (!environment.isAudit() && !context.router().recordLookups(snapshot)) {
        organisation.backlog.repeat(scope);
      }
    };
  }

  /**
   * Runs a computation, writes the rows that differ, and records the scope's new state.
   *
   * @param otherChecksum the checksum of the scope's fact rows that are not in {@code rows}
   */
  private void compare(
      Scope scope,
      ScopeComputation computation,
      StoredRows rows,
      long otherChecksum,
      Reservation heap) {
    try {
      environment.beforeScope().accept(scope.name());
      rows.compare(computation, marks.version(), writes, heap);
      results.put(scope, Mark.written(otherChecksum + rows.checksum()));
    } catch (ClickHouseException e) {
      throw e;
    } catch (ScopeCache.TooLargeException e) {
      abortedChecksums.put(scope, otherChecksum + rows.checksum());
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      LOG.error("Cannot compute the facts of {} in {}", scope.name(), scope.org(), e);
      results.put(scope, Mark.failed(e.toString(), otherChecksum + rows.checksum()));
    }
  }

  /**
   * Runs an action with a heap limit. If it exceeds the limit, its unfinished scopes get no result,
   * and so are retried as large scopes. In an audit, or if a retry cannot help because an uncached
   * scope already had the whole heap budget to itself, they are marked as failed instead.
   */
  private void withHeap(List<Scope> scopes, Consumer<Reservation> action) {
    boolean wasCached = environment.cache().contains(scopes.get(0));
    try (Reservation heap = reserve()) {
      action.accept(heap);
    } catch (ScopeCache.TooLargeException e) {
      if (environment.isAudit()) {
        scopes.forEach(scope -> results.put(scope, Mark.failed(e.getMessage(), 0)));
      } else if (environment.isLarge() && scopes.size() == 1 && !wasCached) {
        Scope scope = scopes.get(0);
        LOG.error("Cannot compute {} in {}: {}", scope.name(), scope.org(), e.getMessage());
        organisation.tooLarge.put(scope, e.getMessage());
        fail(scope, e.getMessage());
      }
    }
  }

  private void fail(Scope scope, String error) {
    environment.cache().remove(scope);
    long checksum = abortedChecksums.getOrDefault(scope, marks.of(scope).checksum());
    results.put(scope, Mark.failed(error, checksum));
  }

  private ObjectReader reader(Scope scope, Reservation heap) {
    return new ObjectReader(clickHouse, scope.org(), heap);
  }

  private StoredRows readRows(Scope scope, Sql part, Reservation heap) {
    Set<String> tables = new HashSet<>(marks.tablesWithRows());
    tables.retainAll(PART_TABLES.getOrDefault(scope.kind(), tables));
    return StoredRows.read(clickHouse, List.of(scope), tables, part, heap).get(scope);
  }
}
