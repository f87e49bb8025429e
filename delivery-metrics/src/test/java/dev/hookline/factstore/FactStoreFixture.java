package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.Issue;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The base class of the fact store's tests. Each test starts with one repository, whose issue 1 has
 * the title "first".
 */
abstract class FactStoreFixture {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  static final String TITLES = "SELECT title FROM fact_issues FINAL ORDER BY id";
  static final Instant TIME = Instant.parse("2026-01-05T10:00:00Z");

  static ClickHouseClient writer;

  final List<String> steps = new ArrayList<>();
  FactStore store;
  long version;

  @BeforeEach
  void start() {
    writer = MigratedDatabase.empty(STACK.clickHouse()).writer();
    store = store(steps::add);
    insert(repository("acme/shop"), issue(1, 7, "first"));
    store.update();
    assertThat(run(TITLES)).containsExactly("first");
    steps.clear();
  }

  static FactStore store(Consumer<String> beforeStep) {
    return new FactStore(writer, FactStore.Limits.DEFAULT, beforeStep);
  }

  static void assertCurrent() {
    assertThat(FactStore.differences(writer)).isEmpty();
    assertThat(run("SELECT scope FROM fact_scopes FINAL WHERE state <> 'written'")).isEmpty();
    assertThat(isConsistent()).isTrue();
  }

  static boolean isConsistent() {
    FactReadGuard reads = new FactReadGuard(writer);
    return reads.begin("acme").stream().anyMatch(begin -> reads.isConsistent("acme", begin));
  }

  Origin origin() {
    return new Origin("acme", "github", "e" + ++version, version);
  }

  Repository repository(String name) {
    return new Repository(origin(), 7, name, "main");
  }

  /** Returns an issue. An empty title makes it a deleted issue. */
  Issue issue(long id, long repoId, String title, String... labels) {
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
        "",
        "",
        List.of(),
        "",
        "",
        null);
  }

  DeploymentStatus deployment(String environment) {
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
        "",
        null,
        "",
        "");
  }

  void catalog(String document) {
    run("INSERT INTO catalogs SELECT 'acme', '%s', %d".formatted(document, ++version));
  }

  static void insert(ModelObject... objects) {
    new EventLoader(writer).addObjects(List.of(objects)).flush();
  }

  static void issues(String repoId, long count, boolean deleted) {
    run(
        "INSERT INTO issues (org, source, repo_id, id, deleted) SELECT 'acme', 'github', %s, 100 + number, %s FROM numbers(%d)"
            .formatted(repoId, deleted, count));
  }

  static List<String> run(String sql) {
    return writer.text(sql, "TSV").lines().toList();
  }
}
