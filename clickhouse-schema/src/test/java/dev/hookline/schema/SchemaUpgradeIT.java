package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.clickhouse.Sql;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades the database of 0.4.0 with the pipeline's schema alone. The tests are steps of that. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SchemaUpgradeIT {

  private static final List<Schema> PIPELINE = List.of(Schema.pipeline());

  @TempDir static Path home;

  private static ReleasedDatabase released;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    released = new ReleasedDatabase(home);
  }

  @AfterAll
  static void stop() {
    released.close();
  }

  @Test
  @Order(1)
  void anOlderDatabaseIsRefusedBeforeAnyChange() {
    // 0.3.0 has applied the migrations up to V037.
    copyLog("older", "version <= 37");

    assertThatThrownBy(() -> released.migrate("older", PIPELINE))
        .isInstanceOf(MigrationException.class)
        .hasMessageContainingAll("Nothing was changed", "Upgrade to 0.4.0 (commit 4d688a85) first");
    assertThat(released.definitions("older")).containsOnlyKeys("schema_migrations");
    assertThat(rows("SELECT max(version) FROM older.schema_migrations")).containsExactly("37");
  }

  /** This server cannot create users, so what would run elsewhere stays pending. */
  @Test
  @Order(2)
  void onlyTheUsersThatTheReleaseHasSkippedArePending() {
    List<Migration> users = Schema.pipeline().migrations().subList(0, 3);
    List<Schema> schemas = List.of(new Schema(Schema.PIPELINE, users, List.of()));
    Map.of("[]", "[101]", "[2, 32]", "[101,102]", "[2, 29, 32, 38]", "[101,102,103]")
        .forEach(
            (applied, recognised) -> {
              copyLog("users", "true");
              rows(
                  "INSERT INTO users.schema_migrations (version) SELECT arrayJoin(CAST(%s, 'Array(UInt32)'))"
                      .formatted(applied));

              assertThat(released.migrate("users", schemas).applied()).isEmpty();
              assertThat(
                      rows(
                          "SELECT arraySort(groupArray(version)) FROM users.schema_migrations WHERE version > 43"))
                  .containsExactly(recognised);
              rows("DROP DATABASE users SYNC");
            });
  }

  @Test
  @Order(3)
  void anUpgradeThatIsKilledAfterEachStatementEndsLikeANewDatabase() throws IOException {
    Map<String, String> others = released.definitions(ReleasedDatabase.NAME);
    String events =
        "SELECT count(), sum(cityHash64(event_id, payload)) FROM normalized_events FINAL";
    List<String> eventsBefore = rows(events);
    assertThat(released.migrate("created", PIPELINE).isNewDatabase()).isTrue();
    Map<String, String> created = released.definitions("created");
    others.keySet().removeAll(created.keySet());

    assertThat(released.migrateWithKills(PIPELINE)).isGreaterThan(20);

    Map<String, String> upgraded = released.definitions(ReleasedDatabase.NAME);
    assertThat(upgraded).containsAllEntriesOf(created);
    assertThat(others).as("the tables and views of the release's application").isNotEmpty();
    assertThat(upgraded).containsAllEntriesOf(others).hasSize(created.size() + others.size());
    assertThat(rows(events)).isEqualTo(eventsBefore);
    assertThat(rows("SELECT uniqExact(event_key) FROM event_keys"))
        .isEqualTo(rows("SELECT count() FROM normalized_events FINAL"));
    assertThat(released.migrate(ReleasedDatabase.NAME, PIPELINE))
        .isEqualTo(
            new MigrationReport(
                ReleasedDatabase.NAME, false, List.of(), List.of(), List.of(), List.of()));
  }

  /** 0.4.0 refuses a log with a version for which it has no file. */
  @Test
  @Order(4)
  void theReleaseSeesEveryDatabaseOfThisBuildAsNewer() {
    for (String database : List.of(ReleasedDatabase.NAME, "created")) {
      assertThat(rows("SELECT max(version) > 43 FROM " + database + ".schema_migrations"))
          .containsExactly("1");
    }
  }

  @Test
  @Order(5)
  void theUpgradeFindsTheFormerLoginsInEventsWithoutPayloads() {
    rows(
        """
        INSERT INTO normalized_events (org, source, actor_id, actor_kind, event_id, actor_login, payload_time)
        SELECT 'renamed', 'github', '1', 'human', * FROM VALUES(('a', 'ada', '2026-01-01'), ('b', 'ada-l', '2026-02-01'))""");
    rows(
        """
        INSERT INTO accounts (org, source, account_id, kind, event_id, login, version)
        SELECT 'renamed', 'github', '1', 'human', 'b', 'ada-l', bitShiftLeft(1769904000000, 20) + 7""");

    // Each statement must be able to run twice.
    for (int run = 0; run < 2; run++) {
      rows("ALTER TABLE schema_migrations DELETE WHERE version >= 108 SETTINGS mutations_sync = 2");
      released.migrate(ReleasedDatabase.NAME, PIPELINE);
    }

    assertThat(
            rows(
                "SELECT login, event_id, version % 8 FROM accounts FINAL WHERE org = 'renamed' AND key_login = login ORDER BY version"))
        .containsExactly("ada\ta\t0", "ada-l\tb\t7");
  }

  private static void copyLog(String database, String condition) {
    rows("CREATE DATABASE " + database);
    rows("CREATE TABLE %s.schema_migrations AS schema_migrations".formatted(database));
    rows(
        "INSERT INTO %s.schema_migrations SELECT * FROM schema_migrations WHERE %s"
            .formatted(database, condition));
  }

  private static List<String> rows(String sql) {
    return released.client().text(Sql.of(sql), "TSV").lines().toList();
  }
}
