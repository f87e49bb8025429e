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

/** Upgrades the database of 0.6.0 with the pipeline's schema alone. The tests are steps of that. */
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
    // 0.5.0 has applied the migrations up to V109.
    rows("CREATE DATABASE older");
    rows("CREATE TABLE older.schema_migrations AS schema_migrations");
    rows("INSERT INTO older.schema_migrations SELECT * FROM schema_migrations WHERE version < 110");
    rows("CREATE VIEW older.v_events AS SELECT 1");

    assertThatThrownBy(() -> released.migrate("older", PIPELINE))
        .isInstanceOf(MigrationException.class)
        .hasMessageContainingAll(
            "Nothing was changed", "Upgrade to 0.6.0 (commit 5cc84079b) first");
    assertThat(released.definitions("older")).containsOnlyKeys("schema_migrations", "v_events");
    assertThat(rows("SELECT max(version) < 110 FROM older.schema_migrations")).containsExactly("1");
  }

  @Test
  @Order(2)
  void anUpgradeThatIsKilledAfterEachStatementEndsLikeANewDatabase() throws IOException {
    Map<String, String> others = released.definitions(ReleasedDatabase.NAME);
    String events =
        "SELECT count(), sum(cityHash64(event_id, payload)) FROM normalized_events FINAL";
    List<String> eventsBefore = rows(events);
    // An installation that began before the baseline still has those versions in its log.
    rows("INSERT INTO schema_migrations (version) SELECT number + 1 FROM numbers(43)");
    // A new database is completed, although its first run has left the log of an older release.
    List<Migration> first =
        Schema.pipeline().migrations().stream().filter(file -> file.version() < 110).toList();
    List<Schema> interrupted = List.of(new Schema(Schema.PIPELINE, first, List.of()));
    assertThat(released.migrate("created", interrupted).isNewDatabase()).isTrue();
    released.migrate("created", PIPELINE);
    Map<String, String> created = released.definitions("created");
    others.keySet().removeAll(created.keySet());

    assertThat(released.migrateWithKills(PIPELINE)).isGreaterThan(5);

    Map<String, String> upgraded = released.definitions(ReleasedDatabase.NAME);
    assertThat(upgraded).containsAllEntriesOf(created);
    assertThat(others).as("the tables and views of the release's application").isNotEmpty();
    assertThat(upgraded).containsAllEntriesOf(others).hasSize(created.size() + others.size());
    assertThat(rows(events)).isEqualTo(eventsBefore);
    assertThat(released.migrate(ReleasedDatabase.NAME, PIPELINE))
        .isEqualTo(
            new MigrationReport(
                ReleasedDatabase.NAME, false, List.of(), List.of(), List.of(), List.of()));
  }

  private static List<String> rows(String sql) {
    return released.client().text(Sql.of(sql), "TSV").lines().toList();
  }
}
