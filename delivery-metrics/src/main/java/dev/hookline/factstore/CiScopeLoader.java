package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.ci.CiFacts;
import dev.hookline.facts.row.FactSink;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.facts.scope.ScopeRouter;
import dev.hookline.factstore.ScopeCache.Reservation;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Loads the workflow runs, jobs and transitions of CI scopes. The facts of a run depend only on its
 * <em>relatives</em>, which are its parent and child pipelines and the other runs of its commit. A
 * scope can therefore be computed in parts.
 */
final class CiScopeLoader {
  /** Maximum number of run ids per query, chosen so that they fit into one query parameter. */
  static final int RUNS_PER_PAGE = 4_000;

  /**
   * Selects the direct relatives of the given runs. The query omits FINAL and also reads the stored
   * facts, so that it finds former relatives too. It uses UNION ALL because each branch can use a
   * different index, which a condition with OR could not.
   */
  private static final String RELATIVES =
      """
      SELECT DISTINCT arrayJoin(if(parent_run_id = 0, [run_id], [run_id, parent_run_id]))
      FROM (
          SELECT run_id, parent_run_id FROM workflow_runs WHERE org = {org:String} AND ${in_repository} AND ${is_run}
          UNION ALL
          SELECT run_id, parent_run_id FROM workflow_runs
          WHERE org = {org:String} AND ${in_repository} AND parent_run_id != 0 AND ${is_child}
          UNION ALL
          SELECT run_id, parent_run_id FROM workflow_runs
          WHERE org = {org:String} AND ${in_repository} AND sha != '' AND sha IN (
              SELECT sha FROM workflow_runs WHERE org = {org:String} AND ${in_repository} AND ${is_run}
              UNION ALL
              SELECT head_sha FROM fact_workflow_runs WHERE ${in_scope} AND ${is_run}))""";

  /** Some workflow runs of one repository, with their jobs and transitions. */
  private record Runs(
      List<WorkflowRun> runs, List<WorkflowJob> jobs, List<WorkflowTransition> transitions) {
    Runs() {
      this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
  }

  private final ClickHouseClient clickHouse;
  private final ScopeRouter router;
  private final Supplier<Reservation> heap;

  CiScopeLoader(ClickHouseClient clickHouse, ScopeRouter router, Supplier<Reservation> heap) {
    this.clickHouse = clickHouse;
    this.router = router;
    this.heap = heap;
  }

  /**
   * Returns, for each scope, the computation of all its facts. The objects of small scopes are read
   * immediately. A large scope is read when its computation runs, a few thousand workflow runs at a
   * time.
   */
  Map<Scope, ScopeComputation> load(
      ObjectReader reader, List<Scope> scopes, Predicate<Scope> isLarge) {
    Map<Scope, ScopeComputation> byScope = new HashMap<>();
    Map<RepositoryKey, Runs> small = new HashMap<>();
    for (Scope scope : scopes) {
      byScope.put(
          scope,
          isLarge.test(scope)
              ? facts -> computeInPages(reader, scope, facts)
              : computation(scope, small.computeIfAbsent(scope.repository(), key -> new Runs())));
    }
    if (!small.isEmpty()) {
      read(reader, Conditions.ALL, small);
    }
    return byScope;
  }

  /**
   * Loads the given runs of a scope, and returns the computation of their facts. The ids must
   * already include all {@link #withRelatives relatives}.
   */
  ScopeComputation loadRuns(ObjectReader reader, Scope scope, Set<String> runIds) {
    Runs runs = new Runs();
    List<String> ids = List.copyOf(runIds);
    for (int i = 0; i < ids.size(); i += RUNS_PER_PAGE) {
      List<String> page = ids.subList(i, Math.min(ids.size(), i + RUNS_PER_PAGE));
      read(reader, Conditions.in("run_id", page), Map.of(scope.repository(), runs));
    }
    return computation(scope, runs);
  }

  private void computeInPages(ObjectReader reader, Scope scope, FactSink facts) {
    Sql repository = Conditions.repositories(List.of(scope.repository()));
    Set<String> remaining =
        new LinkedHashSet<>(reader.strings(reader.select("run_id", WorkflowRun.class, repository)));
    while (!remaining.isEmpty()) {
      Set<String> runIds =
          withRelatives(reader, scope, remaining.stream().limit(RUNS_PER_PAGE / 2).toList());
      runIds.retainAll(remaining);
      runIds.forEach(remaining::remove);
      try (Reservation pageHeap = heap.get()) {
        loadRuns(new ObjectReader(clickHouse, scope.org(), pageHeap), scope, runIds).compute(facts);
      }
    }
  }

  private ScopeComputation computation(Scope scope, Runs runs) {
    String name = router.nameOf(scope.repository());
    return facts -> CiFacts.compute(name, runs.runs, runs.jobs, runs.transitions).forEach(facts);
  }

  private static void read(ObjectReader reader, Sql runIds, Map<RepositoryKey, Runs> into) {
    Sql condition = Conditions.and(Conditions.repositories(into.keySet()), runIds);
    reader
        .byRepository(WorkflowRun.class, condition)
        .forEach((key, runs) -> into.get(key).runs.addAll(runs));
    reader
        .byRepository(WorkflowJob.class, condition)
        .forEach((key, jobs) -> into.get(key).jobs.addAll(jobs));
    reader
        .byRepository(WorkflowTransition.class, condition)
        .forEach((key, transitions) -> into.get(key).transitions.addAll(transitions));
  }

  /** Returns the given runs together with their direct and indirect relatives. */
  static Set<String> withRelatives(ObjectReader reader, Scope scope, Collection<String> runIds) {
    Set<String> found = new HashSet<>(runIds);
    List<String> unvisited = new ArrayList<>(runIds);
    while (!unvisited.isEmpty()) {
      List<String> page = unvisited.subList(0, Math.min(unvisited.size(), RUNS_PER_PAGE));
      Sql query =
          Sql.of(RELATIVES)
              .with("in_repository", Conditions.repositories(List.of(scope.repository())))
              .with("is_run", Conditions.in("run_id", page))
              .with("is_child", Conditions.in("parent_run_id", page))
              .with("in_scope", ScopeMarks.condition(List.of(scope)));
      page.clear();
      reader.strings(query).stream().filter(found::add).forEach(unvisited::add);
    }
    return found;
  }
}
