package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import dev.hookline.testsupport.container.ContainerExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the migrator on the official image, which supports CREATE USER. */
class MigratorContainerIT extends MigratorContract {

  @RegisterExtension
  static final ContainerExtension CLICKHOUSE = ContainerExtension.of(ServerType.CLICKHOUSE);

  private static final String ACCESS_DENIED = "Code: 497.";
  private static final String READ_ONLY = "Code: 164.";
  private static final String WRONG_PASSWORD = "Code: 516.";

  @Override
  protected ClickHouseServer clickHouse() {
    return CLICKHOUSE.clickHouse();
  }

  @Override
  protected boolean hasUsers() {
    return true;
  }

  @Test
  void theWriterCanOnlyWriteItsDatabaseAndReadSystemTables() throws Exception {
    new Migrator(database().settings()).migrate();
    assertThat(asWriter("CREATE TABLE DB.w (x Int8) ENGINE = MergeTree ORDER BY x")).isEmpty();
    assertThat(asWriter("INSERT INTO DB.w VALUES (1)")).isEmpty();
    assertThat(asWriter("OPTIMIZE TABLE DB.w FINAL")).isEmpty();
    assertThat(asWriter("SELECT x FROM DB.w")).isEqualTo("1\n");
    assertThat(asWriter("SELECT count() FROM system.parts WHERE database = 'DB' AND table = 'w'"))
        .isNotEqualTo("0\n");
    assertThat(asWriter("ALTER TABLE DB.w ADD COLUMN y Int8")).isEmpty();
    assertThat(asWriter("DROP TABLE DB.w SYNC")).isEmpty();

    assertThat(asWriter("CREATE TABLE default.w (x Int8) ENGINE = Memory")).contains(ACCESS_DENIED);
    assertThat(asWriter("CREATE USER other")).contains(ACCESS_DENIED);
  }

  @Test
  void theAnalystReadsItsDatabaseAndChangesNothing() throws Exception {
    new Migrator(database().settings()).migrate();
    assertThat(asAnalyst("SELECT count() FROM DB.v_events")).isEqualTo("0\n");
    assertThat(asAnalyst("SELECT count() FROM DB.v_events_by_hour")).isEqualTo("0\n");
    assertThat(asAnalyst("SELECT * FROM DB.v_events")).isEmpty();
    assertThat(asAnalyst("SELECT 1 SETTINGS max_result_rows = 7")).isEqualTo("1\n");
    assertThat(asAnalyst("SHOW TABLES FROM " + database().settings().database()))
        .contains("v_events\n");

    for (String statement :
        List.of(
            "INSERT INTO DB.schema_migrations VALUES (99, 'x', 'x', now64(3))",
            "DROP TABLE DB.normalized_events",
            "SELECT payload FROM DB.normalized_events",
            "SELECT payload FROM DB.v_rejected_events_with_payloads",
            "SELECT 1 SETTINGS readonly = 0",
            "CREATE TABLE default.a (x Int8) ENGINE = Memory",
            "SELECT * FROM system.users")) {
      assertThat(asAnalyst(statement)).as(statement).containsAnyOf(ACCESS_DENIED, READ_ONLY);
    }
  }

  @Test
  void anExistingUserKeepsItsPasswordAndIsGrantedTheNewDatabase() throws Exception {
    new Migrator(database().settings()).migrate();
    MigrationSettings all = database().settings();
    try (ScratchDatabase next = new ScratchDatabase(clickHouse())) {
      MigrationSettings otherSettings =
          new MigrationSettings(
              all.endpoint(),
              all.user(),
              all.password(),
              next.settings().database(),
              "another",
              "another",
              "another",
              "another",
              all.statementTimeout(),
              "");
      new Migrator(otherSettings).migrate();
      String sql = "SELECT count() FROM " + next.settings().database() + ".v_events";
      assertThat(asAnalyst(sql)).isEqualTo("0\n");
      assertThat(as(MigrationSettings.ANALYST, "another", sql)).contains(WRONG_PASSWORD);
    }
  }

  private String asWriter(String sql) throws IOException, InterruptedException {
    return as(MigrationSettings.WRITER, database().settings().writerPassword(), sql);
  }

  private String asAnalyst(String sql) throws IOException, InterruptedException {
    return as(MigrationSettings.ANALYST, database().settings().analystPassword(), sql);
  }

  /** Returns the raw response. Uses plain HTTP, because a client would add settings. */
  private String as(String user, String password, String sql)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(clickHouse().httpUrl()))
            .timeout(Duration.ofSeconds(60))
            .header("X-ClickHouse-User", user)
            .header("X-ClickHouse-Key", password)
            .POST(BodyPublishers.ofString(database().named(sql)))
            .build();
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .build()
        .send(request, BodyHandlers.ofString())
        .body();
  }
}
