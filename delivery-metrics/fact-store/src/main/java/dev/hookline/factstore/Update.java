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
 * Computes a batch of one organisation's scopes, and finds the rows that differ from the tables.
 *
 * <p>Most scopes are read whole, with one query for each table. An {@link
 * Organisation#isIncremental incremental} scope is updated alone: a delivery scope from the cache,
 * and a scope of CI or issues only for its changed objects.
 */
final class Update {

  private static final Logger LOG = LoggerFactory.getLogger(Update.class);

  /** Only these tables have the column that selects a part of a scope. */
  private static final Map<String, Set<String>> PART_TABLES =
      Map.of(
          Scope.CI, Set.of("fact_workflow_runs", "fact_workflow_jobs"),
          Scope.ISSUES, Set.of("fact_issues", "fact_issue_transitions"));

  private final Map<Scope, Mark> results = new HashMap<>();

  /** The checksums of the scopes that ran out of heap after they may have written rows. */
  private final Map<Scope, Long> abortedChecksums = new HashMap<>();

  private final ClickHouseClient clickHouse;
  private final Organisation organisation;
  private final Organisation.Context context;
  private final ScopeMarks marks;
  private final Environment environment;
  private final Consumer<StoredRows.Write> writes;

  /**
   * What the updates of one thread share.
   *
   * @param beforeScope runs before the rules of each scope, and before each incremental update
   * @param isLarge whether the update may read a large scope whole, and use all of the heap
   * @param isAudit whether the update only compares, and so must leave nothing in memory
   */
  record Environment(
      ScopeCache cache, Consumer<String> beforeScope, boolean isLarge, boolean isAudit) {}

  Update(
      ClickHouseClient clickHouse,
      Organisation organisation,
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
   * Returns the last mark of each scope. A scope without a mark must be retried as a large scope.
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

  /** The other rows must be right, which they are not after a failure. */
  private boolean isPartial(Task task) {
    return (task.scope().is(Scope.CI) || task.scope().is(Scope.ISSUES))
        && organisation.isIncremental(task.scope())
        && task.ids().isComplete()
        && marks.of(task.scope()).isWritten();
  }

  private void updateWhole(List<Scope> scopes, Reservation heap) {
    ObjectReader reader = reader(scopes.get(0), heap);
    Map<Scope, Rules> rules = new HashMap<>();
    Map<String, List<Scope>> byKind = scopes.stream().collect(Collectors.groupingBy(Scope::kind));
    byKind.forEach((kind, ofKind) -> rules.putAll(load(kind, ofKind, reader)));
    Map<Scope, StoredRows> stored =
        StoredRows.read(clickHouse, scopes, marks.tablesWithRows(), Conditions.ALL, heap);
    for (Scope scope : scopes) {
      compare(scope, rules.getOrDefault(scope, Rules.NONE), stored.remove(scope), 0, heap);
      // Delivery rules keep their whole computation. Free it before the next scope.
      rules.remove(scope);
    }
  }

  private Map<Scope, Rules> load(String kind, List<Scope> scopes, ObjectReader reader) {
    Map<Scope, Rules> rules = new HashMap<>();
    switch (kind) {
      case Scope.TEAMS ->
          rules.put(
              scopes.get(0),
              facts ->
                  PeopleFacts.compute(scopes.get(0).org(), context.router().people())
                      .forEach(facts));
      case Scope.DELIVERY -> rules.putAll(loadDelivery(scopes, reader));
      case Scope.CI -> rules.putAll(ci().load(reader, scopes, organisation::isLarge));
      case Scope.ISSUES ->
          IssueScopes.load(reader, scopes, Conditions.ALL)
              .forEach(
                  (scope, project) -> {
                    StatusCategories categories =
                        StatusCategories.of(project.issues(), project.transitions());
                    if (!environment.isAudit()) {
                      organisation.statusCategories.put(scope, categories);
                    }
                    rules.put(scope, project.rules(scope, context, categories));
                  });
      default -> {}
    }
    return rules;
  }

  private Map<Scope, Rules> loadDelivery(List<Scope> scopes, ObjectReader reader) {
    Map<Scope, Rules> rules = new HashMap<>();
    Map<RepositoryKey, List<ModelObject>> objectsOfScope = new HashMap<>();
    for (Scope scope : scopes) {
      DeliveryScope snapshot = context.router().scope(scope.key());
      List<ModelObject> objects = new ArrayList<>();
      snapshot.repositories().forEach(key -> objectsOfScope.put(key, objects));
      rules.put(scope, deliver(scope, snapshot, facts -> snapshot.compute(objects, facts)));
    }
    Selections.ofRepositories(reader, context.router(), objectsOfScope.keySet(), ChangedIds.ALL)
        .forEach(
            (type, condition) ->
                reader
                    .read(type, condition)
                    .forEach(object -> objectsOfScope.get(RepositoryKey.of(object)).add(object)));
    return rules;
  }

  /** Continues the scope's computation in memory, or else starts one. */
  private void updateCached(Task task, Reservation heap) {
    DeliveryScope snapshot = context.router().scope(task.scope().key());
    ScopeCache.Entry cached = takeIfValid(task.scope(), snapshot);
    if (cached == null) {
      startCached(task.scope(), snapshot, heap);
    } else {
      continueCached(task, snapshot, cached, heap);
    }
  }

  /** An entry lacks objects if other workflows deploy now. */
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
    computeAndKeep(scope, entry, entry::computeFromNothing, heap);
  }

  /** Reads only the changed objects, and compares with the hashes that the last update left. */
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
    Rules rules =
        facts -> {
          if (!snapshot.update(cached.computed(), delta.removed(), delta.added())) {
            entry.computeFromNothing(facts);
          }
        };
    computeAndKeep(scope, entry, rules, heap);
    organisation.backlog.scheduleCheck(scope);
  }

  /** Computes the objects of the last update from nothing, so no new event causes a difference. */
  private void check(Scope scope, Reservation heap) {
    ScopeCache.Entry entry = environment.cache().remove(scope);
    if (entry != null) {
      long checksum = entry.rows().checksum();
      heap.takeOver(entry.bytes());
      computeAndKeep(scope, entry, entry::computeFromNothing, heap);
      if (entry.rows().checksum() != checksum) {
        organisation.lastStaleScope = scope;
      }
    }
  }

  private void computeAndKeep(Scope scope, ScopeCache.Entry entry, Rules rules, Reservation heap) {
    compare(scope, deliver(scope, entry.computed(), rules), entry.rows(), 0, heap);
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
        reader, Selections.ofRepositories(reader, context.router(), keys, ids), ids);
  }

  /** Computes the changed runs or issues. If that is not enough, it leaves no result. */
  private void updatePart(Task task, Reservation heap) {
    Scope scope = task.scope();
    ObjectReader reader = reader(scope, heap);
    Sql part;
    Rules rules;
    if (scope.is(Scope.CI)) {
      Set<String> runIds = CiScopes.withRelatives(reader, scope, task.ids().idsOf(InputTable.RUNS));
      if (runIds.size() > CiScopes.RUNS_PER_PAGE) {
        return;
      }
      part = Conditions.in("run_id", runIds);
      rules = ci().loadRuns(reader, scope, runIds);
    } else {
      part = Conditions.in("id", task.ids().idsOf(InputTable.ISSUES));
      IssueScopes.Project project = IssueScopes.load(reader, List.of(scope), part).get(scope);
      StatusCategories categories = organisation.statusCategories.get(scope);
      if (categories == null || !categories.agreeWith(project.issues(), project.transitions())) {
        return;
      }
      rules = project.rules(scope, context, categories);
    }
    environment.beforeScope().accept("part of " + scope.kind());
    StoredRows rows = readRows(scope, part, heap);
    compare(scope, rules, rows, marks.of(scope).checksum() - rows.checksum(), heap);
  }

  private CiScopes ci() {
    return new CiScopes(clickHouse, context.router(), this::reserve);
  }

  private Reservation reserve() {
    return environment.cache().reserve(environment.isLarge());
  }

  /** Returns rules that also tell the router what the scope has looked up. */
  private Rules deliver(Scope scope, DeliveryScope snapshot, Rules rules) {
    return facts -> {
      rules.compute(facts);
      if (!environment.isAudit() && !context.router().recordLookups(snapshot)) {
        organisation.backlog.repeat(scope);
      }
    };
  }

  /**
   * Notes the result of a scope. Its other rows, which were not read, have {@code otherChecksum}.
   */
  private void compare(
      Scope scope, Rules rules, StoredRows rows, long otherChecksum, Reservation heap) {
    try {
      environment.beforeScope().accept(scope.name());
      rows.compare(rules, marks.version(), writes, heap);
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
   * Scopes that do not fit get no result, unless they would not fit as large scopes either. An
   * update in memory may need more heap than a new computation.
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
