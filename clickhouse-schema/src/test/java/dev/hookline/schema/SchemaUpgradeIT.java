package dev.hookline.schema;

import static dev.hookline.schema.ReleasedDatabase.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.internal.History;
import dev.hookline.testsupport.docs.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Upgrades the database of each release with the pipeline's schema alone. */
class SchemaUpgradeIT {

  private static final List<Schema> PIPELINE = List.of(Schema.pipeline());
  private static final String EVENTS =
      """
      SELECT (SELECT (count(), sum(cityHash64(event_id, ifNull(payload, '')))) FROM normalized_events FINAL),
          (SELECT (count(), sum(cityHash64(reason, ifNull(payload, '')))) FROM rejected_events FINAL)""";

  /** The definitions of a new database, which are the same beside each release. */
  private static final Map<String, String> CREATED = new HashMap<>();

  @TempDir private Path home;

  static List<Path> releases() throws IOException {
    return Releases.ofCheckout().directories();
  }

  /** The upgrade of the oldest release is killed after each statement. */
  @ParameterizedTest
  @MethodSource("releases")
  void anUpgradeEndsLikeANewDatabase(Path release) throws IOException, InterruptedException {
    try (ReleasedDatabase released = new ReleasedDatabase(release, home)) {
      List<String> events = rows(released, EVENTS);
      List<String> tables =
          rows(
              released,
              "SELECT name FROM system.tables WHERE database = currentDatabase() AND engine LIKE '%MergeTree'");
      if (CREATED.isEmpty()) {
        assertThat(released.migrate("created", PIPELINE).isNewDatabase()).isTrue();
        CREATED.putAll(released.definitions("created"));
      }
      assertThat(released.migrator(NAME, PIPELINE).check()).isEmpty();

      if (release.equals(releases().get(0))) {
        assertThat(released.migrateWithKills(PIPELINE)).isGreaterThan(100);
      } else {
        assertThat(released.migrate(NAME, PIPELINE).isNewDatabase()).isFalse();
      }

      Map<String, String> upgraded = released.definitions(NAME);
      assertThat(upgraded).containsAllEntriesOf(CREATED);
      assertThat(upgraded.keySet()).as("the application's tables").containsAll(tables);
      assertThat(rows(released, EVENTS)).isEqualTo(events);
      assertThat(released.migrate(NAME, PIPELINE))
          .isEqualTo(
              new MigrationReport(NAME, false, false, List.of(), List.of(), List.of(), List.of()));
    }
  }

  /** This server cannot create users, so the migrations that would run elsewhere stay pending. */
  @Test
  void existingUsersAreNotCreatedAgainButGetTheNewGrants()
      throws IOException, InterruptedException {
    try (ReleasedDatabase released = new ReleasedDatabase(home)) {
      String users = History.migrations().get(1).checksum();
      rows(
          released,
          "INSERT INTO schema_migrations SELECT 2, 'users', '%s', now()".formatted(users));
      List<Migration> first = Schema.pipeline().migrations().subList(0, 3);

      released.migrate(NAME, List.of(new Schema(Schema.PIPELINE, first, List.of())));

      assertThat(
              rows(
                  released,
                  "SELECT name FROM schema_migrations WHERE version > 100 ORDER BY version"))
          .containsExactly("schema_migrations", "users");
    }
  }

  @Test
  void anUnknownOrNewerDatabaseIsRefusedBeforeAnyChange() throws IOException, InterruptedException {
    Map<String, String> messagesByLog =
        Map.of(
            "SELECT * REPLACE (if(version = 3, 'other', checksum) AS checksum) FROM schema_migrations",
            "unknown format",
            "SELECT * FROM schema_migrations WHERE version <> 4",
            "unknown format",
            "SELECT * REPLACE (if(version = 13, 44, version) AS version) FROM schema_migrations",
            "unknown format",
            "SELECT * FROM schema_migrations WHERE false",
            "unknown format",
            "SELECT * FROM schema_migrations UNION ALL SELECT 999, 'next', '', now()",
            "newer release");
    try (ReleasedDatabase released = new ReleasedDatabase(home)) {
      messagesByLog.forEach(
          (log, message) -> {
            rows(released, "CREATE DATABASE other");
            rows(released, "CREATE TABLE other.normalized_events AS normalized_events");
            rows(released, "CREATE TABLE other.schema_migrations AS schema_migrations");
            rows(released, "INSERT INTO other.schema_migrations " + log);
            Map<String, String> tables = released.definitions("other");
            List<String> entries = rows(released, "SELECT count() FROM other.schema_migrations");

            assertThat(released.migrator("other", PIPELINE).check())
                .singleElement()
                .asString()
                .contains(message);
            assertThatThrownBy(() -> released.migrate("other", PIPELINE))
                .isInstanceOf(MigrationException.class)
                .hasMessageContainingAll(message, "Nothing was changed");

            assertThat(released.definitions("other")).isEqualTo(tables);
            assertThat(rows(released, "SELECT count() FROM other.schema_migrations"))
                .isEqualTo(entries);
            rows(released, "DROP DATABASE other SYNC");
          });
    }
  }

  private static List<String> rows(ReleasedDatabase released, String sql) {
    return released.client().text(Sql.of(sql), "TSV").lines().toList();
  }
}
