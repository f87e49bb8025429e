package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes the views of a database that has rows, readers and writers. */
class ViewMigrationIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<Migration> TABLES =
      List.of(
          Schema.pipeline().migrations().get(0),
          Migration.of(
              "V102__tables.sql",
              """
              CREATE TABLE IF NOT EXISTS ${database}.t (x Int64) ENGINE = MergeTree ORDER BY x;
              CREATE TABLE IF NOT EXISTS ${database}.copy (x Int64) ENGINE = MergeTree ORDER BY x;
              """));
  private static final View ALL = plain("v_all", "SELECT * FROM ${database}.t");
  private static final View TOTAL = total("sum(x) AS total");
  private static final View REPORT = plain("v_report", "SELECT * FROM ${database}.v_total");

  private final ScratchDatabase database = new ScratchDatabase(STACK.clickHouse());

  @AfterEach
  void drop() {
    database.close();
  }

  @Test
  void anUpgradeShowsTheNewResultAndNoReadIsEmpty() {
    View count = plain("v_count", "SELECT count() AS n FROM ${database}.t");
    install(ALL, TOTAL, REPORT, count);
    database.run("DROP VIEW DB.v_count");
    List<Migration> tables = tablesAnd("ALTER TABLE ${database}.t ADD COLUMN y Int64 DEFAULT 10");
    List<View> views = List.of(REPORT, count, ALL, total("sum(x * y) AS total, 7 AS z"));
    List<String> reads = new ArrayList<>();

    during(
        () -> reads.add(sql("SELECT total, (SELECT sum(x) FROM DB.v_all) FROM DB.v_report")),
        () -> database.migrate(tables, views));

    assertThat(reads.stream().distinct()).containsExactly("3,3", "30,3");
    assertThat(sql("SELECT * FROM DB.v_report")).isEqualTo("30,7");
    assertThat(sql("SELECT * FROM DB.v_all WHERE x = 1")).isEqualTo("1,10");
    assertThat(sql("SELECT * FROM DB.v_count")).isEqualTo("2");
    assertThat(views()).containsExactly("v_all", "v_count", "v_report", "v_total");
    assertThat(database.migrate(tables, views).appliedViews()).isEmpty();
  }

  @Test
  void theViewsOfThisReleaseCanAllBeReplaced() {
    new Migrator(database.settings()).migrate();
    List<String> before = views();
    List<View> edited =
        Schema.pipeline().views().stream()
            .map(
                view ->
                    new View(
                        view.name(),
                        view.kind(),
                        view.clauses(),
                        view.select() + " ",
                        view.example(),
                        view.summary()))
            .toList();

    assertThat(database.migrate(Schema.pipeline().migrations(), edited).appliedViews())
        .hasSameSizeAs(edited);
    assertThat(views()).isEqualTo(before);
    MigrationSettings server = database.settings();
    ClickHouseClient analyst =
        new ClickHouseClient(
            server.endpoint(),
            MigrationSettings.ANALYST,
            STACK.clickHouse().analystPassword(),
            server.database());
    assertThat(analyst.text("SELECT count() FROM v_events, v_audits", "CSV")).isEqualTo("0\n");
    assertThat(
            database.rows(
                "SELECT as_select FROM system.tables"
                    + " WHERE database = 'DB' AND name = 'fill_events_by_hour'"))
        .as("the query that the sink repairs the view with")
        .singleElement()
        .asString()
        .startsWith("SELECT ")
        .endsWith("ingest_block");
  }

  @Test
  void anIncrementalViewSeesEachInsertOnceWhileItChanges() {
    install(fill("copy", "x"));
    List<Migration> tables = tablesAnd("ALTER TABLE ${database}.copy ADD COLUMN y Int64");

    during(
        () -> sql("INSERT INTO DB.t SETTINGS async_insert = 0 VALUES (5)"),
        () -> {
          for (int y = 1; y <= 5; y++) {
            database.migrate(tables, List.of(fill("copy", "x, toInt64(" + y + ") AS y")));
          }
        });

    assertThat(sql("SELECT count(), max(y) FROM DB.copy"))
        .isEqualTo(sql("SELECT count(), 5 FROM DB.t"));
    assertThatThrownBy(() -> database.migrate(tables, List.of(fill("other", "x"))))
        .hasMessageContaining("views/fill.sql changes the table after TO");
  }

  @Test
  void onlyOurViewsAreDroppedOrReplaced() {
    install(ALL, TOTAL, REPORT);
    database.run("CREATE VIEW DB.mine AS SELECT 42");
    database.run(definition("v_report").replaceFirst("v_report", "my_copy"));

    assertThat(database.migrate(TABLES, List.of(ALL)).droppedViews())
        .containsExactly("v_report", "v_total");
    assertThat(views()).containsExactly("mine", "my_copy", "v_all");
    assertThatThrownBy(() -> database.migrate(TABLES, List.of(ALL, plain("mine", "SELECT 1"))))
        .hasMessageContaining("views/mine.sql needs the name mine");
    assertThat(sql("SELECT * FROM DB.mine")).isEqualTo("42");
  }

  @Test
  void aFailedRunKeepsTheOldViewAndTheNextRunReplacesIt() {
    install(ALL, TOTAL);
    View doubled = plain("v_all", "SELECT x * 2 AS x FROM ${database}.t");
    View failing = total("sum(no_such_column) AS total");

    assertThatThrownBy(() -> database.migrate(TABLES, List.of(doubled, failing)))
        .hasMessageContaining("views/v_total.sql")
        .hasMessageContaining("no_such_column");
    assertThat(sql("SELECT * FROM DB.v_total")).as("over the new v_all").isEqualTo("6");
    assertThat(views()).containsExactly("v_all", "v_total");

    assertThat(database.migrate(TABLES, List.of(doubled, TOTAL)).appliedViews())
        .containsExactly("views/v_total.sql");
    assertThat(sql("SELECT * FROM DB.v_total")).isEqualTo("6");
    assertThat(views()).containsExactly("v_all", "v_total");
  }

  @Test
  void aRunMayDieAfterAnyStatement() throws IOException {
    install(ALL, TOTAL, REPORT, fill("copy", "x"));
    boolean died = true;
    int limit = 0;
    while (died) {
      limit++;
      List<View> views =
          List.of(
              ALL,
              REPORT,
              total("sum(x) + " + limit + " AS total"),
              fill("copy", "x + " + limit + " AS x"));
      died = diesAfter(limit, views);
      assertThat(Integer.parseInt(sql("SELECT * FROM DB.v_report"))).isIn(2 + limit, 3 + limit);

      database.migrate(TABLES, views);
      assertThat(sql("SELECT * FROM DB.v_report")).isEqualTo(Integer.toString(3 + limit));
      assertThat(sql("SHOW CREATE DB.fill")).contains("x + " + limit + " AS x");
      assertThat(views()).containsExactly("fill", "v_all", "v_report", "v_total");
    }
    assertThat(limit).as("statements of a complete run").isGreaterThanOrEqualTo(9);
  }

  /** Migrates through a proxy that passes only so many statements. */
  private boolean diesAfter(int statements, List<View> views) throws IOException {
    AtomicInteger left = new AtomicInteger(statements);
    List<Schema> schemas = List.of(new Schema(Schema.PIPELINE, TABLES, views));
    return ReleasedDatabase.isKilled(
        STACK.clickHouse(),
        database.settings().database(),
        schemas,
        statement -> left.decrementAndGet() == 0);
  }

  @Test
  void twoProcessesMayReplaceTheSameViews() {
    install(ALL, TOTAL, REPORT);
    for (int round = 1; round <= 5; round++) {
      List<View> views = List.of(ALL, total("sum(x) + " + round + " AS total"), REPORT);
      Runnable migrate = () -> database.migrate(TABLES, views);
      during(
          () -> assertThat(sql("SELECT * FROM DB.v_report")).isNotEmpty(),
          () -> {
            CompletableFuture<Void> other = inThread(migrate);
            migrate.run();
            other.join();
          });
      assertThat(sql("SELECT * FROM DB.v_report")).isEqualTo(Integer.toString(3 + round));
      assertThat(views()).containsExactly("v_all", "v_report", "v_total");
    }
  }

  /** Creates the schema with the rows 1 and 2. */
  private void install(View... views) {
    database.migrate(TABLES, List.of(views));
    database.run("INSERT INTO DB.t VALUES (1), (2)");
  }

  /** Repeats a step in another thread, from before a change until after it. */
  private static void during(Runnable step, Runnable change) {
    AtomicBoolean stop = new AtomicBoolean();
    AtomicInteger steps = new AtomicInteger();
    CompletableFuture<Void> loop =
        inThread(
            () -> {
              while (!stop.get()) {
                step.run();
                steps.incrementAndGet();
              }
              step.run();
            });
    try {
      await().atMost(TIMEOUT).until(() -> steps.get() > 0 || loop.isDone());
      change.run();
    } finally {
      stop.set(true);
    }
    loop.join();
  }

  private static CompletableFuture<Void> inThread(Runnable task) {
    return CompletableFuture.runAsync(task, command -> new Thread(command).start());
  }

  private String sql(String statement) {
    return database.client().text(database.named(statement), "CSV").strip();
  }

  private String definition(String view) {
    String query =
        "SELECT create_table_query FROM system.tables WHERE database = 'DB' AND name = '%s'";
    return database.rows(query.formatted(view)).get(0);
  }

  private List<String> views() {
    return database.rows(
        "SELECT name FROM system.tables WHERE database = 'DB' AND engine LIKE '%View' ORDER BY name");
  }

  private static List<Migration> tablesAnd(String sql) {
    return List.of(TABLES.get(0), TABLES.get(1), Migration.of("V103__column.sql", sql));
  }

  private static View plain(String name, String select) {
    return View.of(name + ".sql", "CREATE VIEW ${database}." + name + " AS\n" + select + ";\n");
  }

  private static View total(String columns) {
    return plain("v_total", "SELECT " + columns + " FROM ${database}.v_all");
  }

  private static View fill(String target, String columns) {
    return View.of(
        "fill.sql",
        "CREATE MATERIALIZED VIEW ${database}.fill TO ${database}.%s AS\nSELECT %s FROM ${database}.t"
            .formatted(target, columns));
  }
}
