package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.EventIdentity;
import dev.hookline.model.Account;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectTypes;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import dev.hookline.model.WorkflowRun;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.EventRows;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each test starts with one repository, whose issue 1 has the title "first". */
class FactStoreIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String DATABASE = "fact_store";
  private static final String TITLES = "SELECT title FROM fact_issues FINAL ORDER BY id";
  private static final Instant TIME = Instant.parse("2026-01-05T10:00:00Z");

  private static ClickHouseClient writer;

  private final List<String> steps = new ArrayList<>();
  private final FactStore store = new FactStore(writer, steps::add);
  private long version;

  @BeforeAll
  static void migrate() {
    EmbeddedClickHouse server = STACK.clickHouse();
    URI url = URI.create(server.httpUrl());
    MigrationSettings settings =
        MigrationSettings.of(url, server.user(), server.password(), server.analystPassword());
    new Migrator(settings.withDatabase(DATABASE)).migrate();
    writer =
        new ClickHouseClient(url, EmbeddedClickHouse.WRITER, server.writerPassword(), DATABASE);
  }

  @AfterAll
  static void drop() {
    run("DROP DATABASE " + DATABASE);
  }

  @BeforeEach
  void start() {
    run("SELECT name FROM system.tables WHERE database = currentDatabase() AND total_rows > 0"
            + " AND engine = 'ReplacingMergeTree' AND name <> 'schema_migrations'")
        .forEach(table -> run("TRUNCATE TABLE " + table));
    insert(repository("acme/shop"), issue(1, 7, "first"));
    store.update();
    assertThat(run(TITLES)).containsExactly("first");
    steps.clear();
  }

  @Test
  void theTablesFitTheRecordsAndKeepBlockNumbers() {
    for (FactTable table : FactTable.ALL) {
      assertThat(
              String.join(
                  ", ",
                  run(
                      "SELECT name FROM system.columns WHERE database = currentDatabase() AND table = '%s' ORDER BY position"
                          .formatted(table.name()))))
          .isEqualTo(table.columnNames() + ", scope, row_id, version, writer, is_deleted");
    }
    assertThat(
            run(
                "SELECT name FROM system.tables WHERE database = currentDatabase()"
                    + " AND engine_full LIKE '%enable_block_number_column = 1%'"))
        .containsAll(ObjectTypes.all().stream().map(type -> type.table()).toList());
  }

  @Test
  void publishedExamplesGiveFactsThatAreWrittenOnce() {
    EventRows rows = new EventRows();
    for (Bodies.Example example : Bodies.githubExamples()) {
      EventIdentity identity = new EventIdentity("examples", "github", "e" + ++version);
      rows.addObjects(
          EventRows.normalize(identity, example.eventType(), example.bytes(), TIME).objects());
    }
    rows.flush(FactStoreIT::run);
    assertThat(store.catchUp()).isEmpty();
    String count = "SELECT count() FROM %s FINAL";
    for (String table : List.of("pull_requests", "workflow_runs")) {
      assertThat(run(count.formatted("fact_" + table)))
          .as(table)
          .isEqualTo(run(count.formatted(table)))
          .doesNotContain("0");
    }
    assertThat(run(count.formatted("fact_issues")))
        .isEqualTo(run(count.formatted("issues") + " WHERE NOT deleted"));
    assertCurrent();
  }

  @Test
  void onlyAChangedScopeIsComputedEvenAfterAMerge() {
    store.update();
    assertThat(steps).isSubsetOf("insert");
    insert(issue(2, 8, "other"));
    store.update();
    steps.clear();
    insert(repository("acme/shop"), issue(3, 8, "third"));
    run("OPTIMIZE TABLE issues FINAL");
    String before = run("SELECT toString(now64(3, 'UTC'))").get(0);
    store.update();

    assertThat(steps).containsOnly("issues/github/8", "insert");
    assertThat(run("SELECT uniqExact(version) FROM fact_issues FINAL"))
        .as("issue 2 was not written again")
        .containsExactly("3");
    assertThat(run("SELECT max(current_at) >= '%s' FROM fact_progress".formatted(before)))
        .containsExactly("1");
  }

  @Test
  void anIssueThatMovesLeavesItsProjectAndKeepsItsHistory() {
    insert(issue(1, 8, "moved"));
    store.update();
    insert(new IssueTransition(origin(), 7, 1, TIME, "status", "open", "closed", "", "", "done"));
    store.update();

    assertThat(run(TITLES)).containsExactly("moved");
    assertThat(run("SELECT scope FROM fact_issue_transitions FINAL"))
        .containsExactly("issues/github/8");
    assertCurrent();
  }

  @Test
  void aCatalogANameAndAnAccountChangeOlderFacts() {
    insert(deployment("blue"), new Account(origin(), "5", "ann", "human"));
    store.update();
    String deployments = "SELECT repo_name, is_production FROM fact_deployments FINAL";
    assertThat(run(deployments)).containsExactly("acme/shop\tfalse");

    catalog("{\"production\": [\"blue\"], \"teams\": {\"web\": [\"github:bob\"]}}");
    store.update();
    assertThat(run(deployments)).containsExactly("acme/shop\ttrue");

    insert(repository("acme/store"), new Account(origin(), "5", "bob", "human"));
    store.update();
    assertThat(run(deployments)).containsExactly("acme/store\ttrue");
    assertThat(run("SELECT team, person FROM fact_teams FINAL")).containsExactly("web\tgithub:5");
    assertCurrent();
  }

  @Test
  void incidentsAndWorkflowsReachTheirDeliveryScope() {
    catalog("{\"deployments\": [{\"by\": \"workflow\", \"name\": \"ship\"}]}");
    store.update();
    Instant end = TIME.minusSeconds(60);
    insert(
        new WorkflowRun(
            origin(),
            7,
            3,
            1,
            "ship",
            "",
            "push",
            "main",
            "a".repeat(40),
            "completed",
            "success",
            end,
            end,
            null,
            null,
            ""));
    store.update();
    String deployments = "SELECT deployment_id, incidents FROM fact_deployments FINAL";
    assertThat(run(deployments)).containsExactly("3\t0");

    insert(issue(1, 7, "down", "Incident"));
    store.update();
    assertThat(run(deployments)).containsExactly("3\t1");

    insert(issue(1, 7, "no outage after all"));
    store.update();
    assertThat(run(deployments)).containsExactly("3\t0");
    assertCurrent();
  }

  @Test
  void deletedObjectsLoseTheirFacts() {
    insert(issue(2, 8, "other"));
    store.update();
    run("ALTER TABLE issues DELETE WHERE id = 1 SETTINGS mutations_sync = 2");
    store.update();

    assertThat(run(TITLES)).containsExactly("other");
    run("TRUNCATE TABLE issues");
    insert(issue(3, 9, "third"));
    store.update();
    assertThat(run(TITLES)).containsExactly("third");
  }

  @Test
  void aWrongFactIsFoundAndRepaired() {
    run("ALTER TABLE fact_issues UPDATE title = 'wrong' WHERE id = 1 SETTINGS mutations_sync = 2");
    assertThat(FactStore.differences(writer))
        .containsExactly(
            new FactStore.Mismatch(new Scope("acme", "issues/github/7"), "fact_issues", 1));
    store.update();

    assertThat(run(TITLES)).containsExactly("first");
  }

  /** The inserts are: first mark, deployments, issues, last mark, progress. */
  @Test
  void aKillBeforeAnyInsertShowsAndIsRepaired() {
    for (int kill = 1; kill <= 5; kill++) {
      insert(issue(1, 7, "title " + kill), deployment("environment " + kill));
      assertThatThrownBy(new FactStore(writer, atInsert(kill, FactStoreIT::kill))::update)
          .hasMessage("killed");
      assertThat(run("SELECT count() FROM fact_scopes FINAL WHERE state = 'writing'"))
          .containsExactly(kill == 1 || kill == 5 ? "0" : "2");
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
    Consumer<String> paused = atInsert(2, pause).andThen(atInsert(3, FactStoreIT::kill));
    assertThatThrownBy(new FactStore(writer, paused)::update).hasMessage("killed");
    assertThat(run(TITLES)).containsExactly("newest", "deleted later");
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
  void aScopeThatThrowsIsReportedAndStopsNoOther() {
    insert(issue(1, 7, "second"), issue(2, 8, "other"));
    new FactStore(
            writer,
            step -> {
              if (step.equals("issues/github/7")) {
                throw new IllegalStateException("a bug");
              }
            })
        .update();

    assertThat(run(TITLES)).containsExactly("first", "other");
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

  private static void assertCurrent() {
    assertThat(FactStore.differences(writer)).isEmpty();
    assertThat(run("SELECT scope FROM fact_scopes FINAL WHERE state <> 'written'")).isEmpty();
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

  private Origin origin() {
    return new Origin("acme", "github", "e" + ++version, version);
  }

  private Repository repository(String name) {
    return new Repository(origin(), 7, name, "main");
  }

  /** An issue without a title is deleted. */
  private Issue issue(long id, long repoId, String title, String... labels) {
    return new Issue(
        origin(),
        id,
        repoId,
        "#" + id,
        title,
        "",
        false,
        "",
        "open",
        "new",
        "",
        List.of(labels),
        "",
        TIME,
        null,
        null,
        "",
        title.isEmpty(),
        "");
  }

  private DeploymentStatus deployment(String environment) {
    return new DeploymentStatus(
        origin(),
        7,
        "1",
        1,
        "success",
        TIME,
        environment,
        false,
        false,
        "a".repeat(40),
        "main",
        List.of(),
        TIME,
        "");
  }

  private void catalog(String document) {
    run("INSERT INTO catalogs SELECT 'acme', '%s', %d".formatted(document, ++version));
  }

  private static void insert(ModelObject... objects) {
    new EventRows().addObjects(List.of(objects)).flush(FactStoreIT::run);
  }

  private static List<String> run(String sql) {
    return writer.text(sql, "TSV").lines().toList();
  }
}
