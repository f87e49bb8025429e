package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.application.UpdateInProgressException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.model.Tag;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FactStoreFaultsIT extends FactStoreFixture {

  @Test
  void aWrongFactIsFoundAndRepaired() {
    run("ALTER TABLE fact_issues UPDATE title = 'wrong' WHERE id = 1 SETTINGS mutations_sync = 2");
    assertThat(FactStore.differences(writer))
        .containsExactly(
            new FactStore.Mismatch(new Scope("acme", "issues/github/7"), "fact_issues", 1));
    store.update();

    assertThat(run(TITLES)).containsExactly("first");
  }

  @Test
  void aScopeThatDoesNotFitTheHeapIsReportedAndStopsNoOther() {
    issues("9", 10_000, true);
    insert(issue(1, 7, "second"));

    Map<Scope, String> errors =
        new FactStore(writer, new FactStore.Limits(2 << 20, 5_000, Duration.ofDays(1)), step -> {})
            .catchUp();

    assertThat(errors).containsOnlyKeys(new Scope("acme", "issues/github/9"));
    assertThat(run("SELECT error FROM fact_scopes FINAL WHERE state = 'failed'"))
        .singleElement()
        .asString()
        .contains("more than 2 MiB", "HOOKLINE_WORKER_HEAP");
    assertThat(run(TITLES)).containsExactly("second");
    assertThat(isConsistent()).isTrue();
  }

  @Test
  void aSharedLibraryThatDoesNotFitTheHeapIsReportedAndStopsNoOtherScope() {
    // The objects alone fit into the heap, but each change of the library adds a link and a row for
    // each service.
    insertMonorepo(/* pullRequests= */ 10_000, /* services= */ 50);
    insert(issue(1, 7, "second"));
    FactStore.Limits heapOf102Mib = FactStore.Limits.ofHeap(102 << 20);

    Map<Scope, String> errors = new FactStore(writer, heapOf102Mib, steps::add).catchUp();

    assertThat(steps).as("its objects were read").contains("delivery/github:7");
    assertThat(errors).containsOnlyKeys(new Scope("acme", "delivery/github:7"));
    assertThat(errors.values()).singleElement().asString().contains("HOOKLINE_WORKER_HEAP");
    assertThat(run(TITLES)).containsExactly("second");
    assertThat(isConsistent()).isTrue();
  }

  /**
   * Inserts a monorepo in which every second pull request changes a library that all services
   * share. Each merge is deployed by one service.
   */
  private void insertMonorepo(int pullRequests, int services) {
    String entry =
        """
        "s%1$d": {"repository": "acme/shop", "paths": ["s%1$d", "lib"], "environment": "prod-%1$d"}""";
    catalog(
        IntStream.range(0, services)
            .mapToObj(entry::formatted)
            .collect(Collectors.joining(",", "{\"services\": {", "}}")));
    String merges =
        """
        (SELECT number + 1 AS n, toDateTime('2026-01-01 00:00:00') + n * 60 AS time,
            lower(hex(SHA1(toString(n)))) AS hash, lower(hex(SHA1(toString(n - 1)))) AS parent,
            toString(n %% %d) AS service FROM numbers(%d))"""
            .formatted(services, pullRequests);
    Map.of(
            "pushes (%s, ref, on_default_branch, pushed_at, before_sha, after_sha, commit_count)",
            "'main', true, time, parent, hash, 1",
            "commits (%s, sha, branch, on_default_branch, pushed_at, authored_at, is_new, paths)",
            "hash, 'main', true, time, time, true, [if(n % 2 = 0, 'lib', 's' || service) || '/a']",
            "pull_requests (%s, number, id, state, created_at, merged_at, merge_commit_sha, base_ref, head_ref, head_repo_id)",
            "n, n, 'merged', time - 30, time, hash, 'main', 'topic' || toString(n), 7",
            "deployment_statuses (%s, deployment_id, id, state, at, deployment_created_at, environment, sha)",
            "toString(n), n, 'success', time + 20, time, 'prod-' || service, hash")
        .forEach(
            (table, values) ->
                run(
                    "INSERT INTO %s SELECT 'acme', 'github', hash, 7, %s FROM %s"
                        .formatted(
                            table.formatted("org, source, event_id, repo_id"), values, merges)));
  }

  @Test
  void aKillBeforeAnyInsertShowsAndIsRepaired() {
    // An update has five inserts: first mark, deployments, issues, last mark and progress.
    for (int kill = 1; kill <= 5; kill++) {
      insert(issue(1, 7, "title " + kill), deployment("environment " + kill));
      assertThatThrownBy(store(atInsert(kill, FactStoreFaultsIT::kill))::update)
          .hasMessage("killed");
      assertThat(run("SELECT count() FROM fact_scopes FINAL WHERE state = 'writing'"))
          .containsExactly(kill == 1 || kill == 5 ? "0" : "2");
      assertThat(isConsistent()).isEqualTo(kill == 1 || kill == 5);
      FactStore.updateAll(writer);

      assertThat(run(TITLES)).containsExactly("title " + kill);
      assertCurrent();
    }
  }

  @Test
  void whatAPausedWriterWritesLateIsRepaired() {
    insert(issue(1, 7, "stale"), issue(2, 7, "deleted later"));
    Runnable pause =
        () -> {
          insert(issue(1, 7, "newest"), issue(2, 7, ""));
          store.update();
          store.update();
        };
    Consumer<String> paused = atInsert(2, pause).andThen(atInsert(3, FactStoreFaultsIT::kill));
    assertThatThrownBy(store(paused)::update).hasMessage("killed");
    assertThat(run(TITLES)).containsExactly("newest", "deleted later");
    assertThat(isConsistent()).as("with the late row").isFalse();
    store.update();

    assertThat(run(TITLES)).containsExactly("newest");
    assertCurrent();
  }

  @Test
  void twoStoresConvergeAndComeToRest() {
    FactStore other = new FactStore(writer);
    for (int round = 0; round < 3; round++) {
      CompletableFuture<Void> both =
          CompletableFuture.allOf(
              CompletableFuture.runAsync(store::update), CompletableFuture.runAsync(other::update));
      insert(issue(1, 7 + round, "round " + round));
      both.join();
    }
    List.of(store, other, store, other, store, other).forEach(FactStore::update);
    steps.clear();
    store.update();

    assertThat(steps).isSubsetOf("insert");
    assertThat(run(TITLES)).containsExactly("round 2");
    assertCurrent();
  }

  @Test
  void afterTheClockWasAheadTheProgressIsTrueAndTheFactsFollowAgain() throws IOException {
    try (ClickHouseProxy proxy = new ClickHouseProxy(STACK.clickHouse().httpUrl())) {
      FactStore misled =
          new FactStore(MigratedDatabase.writerAt(proxy.address(), STACK.clickHouse()));
      FactProgress progress = new FactProgress(writer);
      proxy.setClockOffset(Duration.ofDays(2));
      insert(issue(1, 7, "ahead"));
      misled.update();
      run("OPTIMIZE TABLE fact_progress FINAL");

      proxy.setClockOffset(Duration.ZERO);
      insert(issue(1, 7, "right again"));
      Instant inserted = progress.read().now();
      assertThat(progress.read().includes(inserted)).isFalse();
      misled.update();
      run("OPTIMIZE TABLE fact_progress FINAL");

      assertThat(progress.read().includes(inserted)).isTrue();
      assertThat(run(TITLES)).containsExactly("right again");
      assertCurrent();
    }
  }

  @Test
  void aScopeThatThrowsIsReportedAndStopsNoOther() {
    insert(issue(1, 7, "second"), issue(2, 8, "other"));
    FactStore failing =
        store(
            step -> {
              if (step.equals("issues/github/7")) {
                throw new IllegalStateException("a bug");
              }
            });
    failing.update();

    assertThat(run(TITLES)).containsExactly("first", "other");
    assertThat(failing.failedScopes()).isOne();
    assertThat(isConsistent()).isTrue();
    assertThat(run("SELECT scope, error FROM fact_scopes FINAL WHERE state = 'failed'"))
        .containsExactly("issues/github/7\tjava.lang.IllegalStateException: a bug");
    store.update();
    assertCurrent();
  }

  @Test
  void anInvalidCatalogKeepsTheFactsUntilItIsReplaced() {
    catalog("{\"colour\": 1}");
    insert(issue(1, 7, "second"));
    assertThat(store.catchUp().values()).isNotEmpty().allMatch(error -> error.contains("colour"));
    assertThat(run(TITLES)).containsExactly("first");
    catalog("{}");
    store.update();

    assertThat(run(TITLES)).containsExactly("second");
    assertCurrent();
  }

  @Test
  void whatAStoreFindsBesideAnInvalidCatalogIsComputedAfterTheNextCatalog() {
    insert(new Tag(origin(), 8, "v1", "abc1234", TIME));
    catalog("{\"deployments\": [{\"by\": \"tag\"}]}");
    store.update();
    run("TRUNCATE TABLE tags");
    run(
        """
        INSERT INTO workflow_runs (org, source, repo_id, run_id, attempt, workflow, status, conclusion)
        VALUES ('acme', 'github', 9, 1, 1, 'ship', 'completed', 'success')""");
    catalog(RandomChanges.INVALID_CATALOG);
    store = store(steps::add);
    store.update();
    catalog("{\"deployments\": [{\"by\": \"workflow\", \"name\": \"ship\"}]}");
    store.update();

    assertThat(run("SELECT repo_id FROM fact_deployments FINAL")).containsExactly("9");
    assertCurrent();
  }

  @Test
  void aReaderNoticesAnUpdateDuringItsQuery() {
    FactReadGuard reads = new FactReadGuard(writer);
    long begin = reads.begin("acme").orElseThrow();
    assertThat(reads.isConsistent("acme", begin)).isTrue();
    insert(issue(1, 7, "second"));
    store.update();

    assertThat(reads.isConsistent("acme", begin)).isFalse();
  }

  @Test
  void onlyAQueryOfTheFactsIsRepeatedAfterAnUpdate() {
    Runnable ofFacts = MetricsProgress.beginQuery(writer, "acme", Set.of("mine", "fact_issues"));
    Runnable ofEvents = MetricsProgress.beginQuery(writer, "acme", Set.of("normalized_events"));
    insert(issue(1, 7, "second"));
    store.update();

    assertThatThrownBy(ofFacts::run).isInstanceOf(UpdateInProgressException.class);
    ofEvents.run();
  }

  @Test
  void theStoreGoesOnAfterARestartOfClickHouse() {
    insert(issue(1, 7, "before"));
    STACK.clickHouse().restart();
    insert(issue(2, 8, "after"));
    store.update();

    assertThat(run(TITLES)).containsExactly("before", "after");
    assertCurrent();
  }

  private static Consumer<String> atInsert(int number, Runnable action) {
    AtomicInteger inserts = new AtomicInteger();
    return step -> {
      if (step.equals("insert") && inserts.incrementAndGet() == number) {
        action.run();
      }
    };
  }

  private static void kill() {
    throw new IllegalStateException("killed");
  }

  @Test
  void aLookWithoutNewObjectsCostsOnlyTheInsertOfTheProgress() throws IOException {
    List<String> queries = new CopyOnWriteArrayList<>();
    try (ClickHouseProxy proxy = new ClickHouseProxy(STACK.clickHouse().httpUrl())) {
      proxy.beforeRequest(queries::add);
      ClickHouseClient counted = MigratedDatabase.writerAt(proxy.address(), STACK.clickHouse());
      AtomicReference<FeedPosition> shared = new AtomicReference<>(FeedPosition.read(writer));
      FactStore idle = new FactStore(counted, shared::get);
      idle.update();
      idle.update();
      queries.clear();

      idle.update();
      assertThat(queries).isEmpty();

      FeedPosition now = FeedPosition.read(writer);
      Instant later = now.readAt().plusSeconds(60);
      shared.set(
          new FeedPosition(
              later, now.server(), now.serverStart(), now.definitions(), now.byTable()));
      idle.update();
      assertThat(queries).hasSize(1);
      assertThat(idle.publishedProgress()).containsEntry("acme", later);
    }
  }
}
