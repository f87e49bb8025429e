package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.IssueTransition;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests cases of incremental updates that are too rare for {@link FactStorePropertyIT} to find. */
class IncrementalUpdateIT extends FactStoreFixture {

  private static final Scope DELIVERY = new Scope("acme", "delivery/github:7");
  private static final String ENVIRONMENTS = "SELECT environment FROM fact_deployments FINAL";

  @Test
  void aDeletedIssueNamesNoCategoryAsItMayLeaveItsProjectUnseen() {
    store = new FactStore(writer, new FactStore.Limits(1 << 30, 0, Duration.ofDays(1)), steps::add);
    String categories =
        "SELECT ifNull(from_category, 'unknown') FROM fact_issue_transitions FINAL WHERE id = 1";
    insert(
        issue(2, 7, "other"),
        new IssueTransition(origin(), 7, 2, TIME, "status", "open", "qa", "", "", "indeterminate"),
        new IssueTransition(origin(), 7, 1, TIME, "status", "qa", "closed", "", "", "done"));
    store.catchUp();
    assertThat(run(categories)).containsExactly("indeterminate");

    insert(issue(2, 7, ""));
    store.catchUp();
    insert(issue(2, 8, ""));
    store.catchUp();

    assertThat(run(categories)).containsExactly("unknown");
    assertCurrent();
  }

  @Test
  void aCachedScopeThatTakesHalfOfTheHeapIsNotReadAgain() {
    store =
        new FactStore(
            writer, new FactStore.Limits(50 << 20, 5_000, Duration.ofDays(1)), steps::add);
    run(
        """
        INSERT INTO tags (org, source, repo_id, name, sha)
        SELECT 'acme', 'github', 7, toString(number), 'abc1234' FROM numbers(%d)"""
            .formatted(Backlog.MAX_BATCH_OBJECTS + 1));
    assertThat(store.catchUp()).isEmpty();
    insert(deployment("production"));

    assertThat(store.catchUp()).isEmpty();
    assertThat(steps).contains("part of delivery/");
    assertThat(run("SELECT deployment_id FROM fact_deployments FINAL")).containsExactly("1");
  }

  @Test
  void theDailyCheckCorrectsStaleFactsAndReportsThem() {
    startUpdatingInMemory();
    // Simulate a bug in the incremental update, by putting an object into the cache without telling
    // the computation.
    insert(deployment("staging"));
    ScopeCache.Entry entry = store.cache.remove(DELIVERY);
    ObjectReader reader = new ObjectReader(writer, "acme", bytes -> {});
    entry.objects().refresh(reader, Map.of(DeploymentStatus.class, Conditions.ALL), ChangedIds.ALL);
    store.cache.put(DELIVERY, entry);
    store.update();
    assertThat(run(ENVIRONMENTS)).as("before the check").containsExactly("production");

    runChecks();

    assertThat(run(ENVIRONMENTS)).containsExactly("staging");
    assertThat(store.staleScopes()).containsExactly(DELIVERY);
    assertCurrent();
  }

  @Test
  void theDailyCheckRunsOnceAndTakesNoNewEventForAFault() {
    startUpdatingInMemory();
    insert(deployment("staging"));

    runChecks();
    runChecks();

    assertThat(steps).containsExactly(DELIVERY.name());
    assertThat(store.staleScopes()).isEmpty();
    store.catchUp();
    assertThat(steps).contains("part of delivery/");
    assertThat(run(ENVIRONMENTS)).containsExactly("staging");
    assertCurrent();
  }

  @Test
  void theDailyCheckReadsAnEvictedScopeWhole() {
    startUpdatingInMemory();
    store.cache.remove(DELIVERY);
    insert(deployment("staging"));

    runChecks();

    assertThat(run(ENVIRONMENTS)).containsExactly("staging");
    assertThat(store.staleScopes()).isEmpty();
  }

  /** Runs a due daily check. It takes two calls, because checks alternate with large scopes. */
  private void runChecks() {
    store.updateLarge();
    store.updateLarge();
  }

  private void startUpdatingInMemory() {
    store = new FactStore(writer, new FactStore.Limits(1 << 30, 0, Duration.ZERO), steps::add);
    store.update();
    for (String environment : List.of("test", "production")) {
      insert(deployment(environment));
      store.update();
    }
    assertThat(steps).contains("part of delivery/");
    steps.clear();
  }

  @Test
  void anEventOfCiOrOfAnIssueScansNoHistory() throws IOException {
    int history = 200_000;
    for (String insert :
        List.of(
            "workflow_runs (org, source, repo_id, run_id, sha) SELECT 'acme', 'github', 7, n, hex(n)",
            "fact_workflow_runs (org, scope, row_id, run_id, head_sha) SELECT 'acme', 'ci/github/7', sipHash64(n), n, hex(n)",
            "fact_workflow_jobs (org, scope, row_id, run_id) SELECT 'acme', 'ci/github/7', sipHash64(n), n",
            "fact_issues (org, source, scope, row_id, id) SELECT 'acme', 'github', 'issues/github/7', sipHash64(n), n",
            "fact_issue_transitions (org, scope, row_id, id) SELECT 'acme', 'issues/github/7', sipHash64(n), n")) {
      run(
          "INSERT INTO %s FROM (SELECT number + 10 AS n FROM numbers(%d))"
              .formatted(insert, history));
    }
    FeedPosition before = FeedPosition.read(writer);
    insert(issue(1, 7, "second"));
    Scope ci = new Scope("acme", "ci/github/7");
    Scope issues = new Scope("acme", "issues/github/7");

    try (ClickHouseProxy proxy = new ClickHouseProxy(STACK.clickHouse().httpUrl())) {
      ClickHouseClient counted = MigratedDatabase.writerAt(proxy.address(), STACK.clickHouse());
      Sql runIds = Conditions.in("run_id", List.of("1"));
      Sql issueIds = Conditions.in("id", List.of("1"));
      new InsertFinder(counted).objects(before, FeedPosition.read(writer));
      ScopeMarks.read(counted, List.of(Backlog.Task.rerouted(ci, TIME)));
      CiScopeLoader.withRelatives(new ObjectReader(counted, "acme", bytes -> {}), ci, List.of("1"));
      StoredRows.read(
          counted,
          List.of(ci),
          Set.of("fact_workflow_runs", "fact_workflow_jobs"),
          runIds,
          bytes -> {});
      StoredRows.read(
          counted,
          List.of(issues),
          Set.of("fact_issues", "fact_issue_transitions"),
          issueIds,
          bytes -> {});

      assertThat(proxy.rowsRead()).as("less than one scan of one table").isLessThan(history);
    }
  }
}
