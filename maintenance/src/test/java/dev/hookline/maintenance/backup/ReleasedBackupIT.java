package dev.hookline.maintenance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.schema.ReleasedDatabase;
import dev.hookline.schema.Schema;
import dev.hookline.testsupport.docs.Releases;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReleasedBackupIT {

  private static final String ROWS =
      """
      SELECT (SELECT (count(), sum(cityHash64(event_id, payload))) FROM normalized_events FINAL),
          (SELECT count() FROM pull_requests FINAL), (SELECT sum(events) FROM v_events_by_hour),
          (SELECT (count(), sum(cityHash64(account_id, login, key_login))) FROM accounts FINAL),
          (SELECT uniqExact(event_key) FROM event_keys), (SELECT count() FROM rejected_events FINAL)""";

  private static final String TABLES =
      "SELECT name FROM system.tables WHERE database = currentDatabase() AND engine NOT LIKE '%View'";

  /** Sets only the NULL flag, as the first three releases did. */
  private static final String REMOVE_PAYLOADS =
      "ALTER TABLE normalized_events UPDATE payload = nullIf(payload, payload) WHERE kafka_offset % 2 = 0 SETTINGS mutations_sync = 2";

  private static final String HIDDEN_BYTES =
      "SELECT sumIf(length(assumeNotNull(payload)), ignore(payload) = 0 AND payload IS NULL) FROM normalized_events";

  static List<Path> releases() throws IOException {
    return Releases.ofCheckout().directories();
  }

  /** Starts with the two newest releases and the oldest. */
  static List<Path> newestFirst() throws IOException {
    List<Path> releases = new ArrayList<>(releases().reversed());
    releases.add(2, releases.removeLast());
    return releases;
  }

  @ParameterizedTest
  @MethodSource("newestFirst")
  @Thorough(except = {1, 2, 3})
  void aBackupRestoresIntoANewDatabaseAsIfItHadBeenMigrated(Path release, @TempDir Path home)
      throws IOException, InterruptedException {
    try (ReleasedDatabase released = new ReleasedDatabase(release, home)) {
      boolean keptRemovedPayloads = releases().indexOf(release) < 3;
      if (keptRemovedPayloads) {
        released.client().execute(Sql.of(REMOVE_PAYLOADS));
        assertThat(released.client().text(HIDDEN_BYTES, "TSV")).isNotEqualTo("0\n");
      }
      BackupConfig config = Settings.of(BackupConfig.class, Map.of("to", released.backups()));
      Backup backup = new BackupService(released.client(), config).create(true);
      released.migrate("created", List.of(Schema.pipeline()));
      ClickHouseClient created = released.client("created");

      new BackupService(created, config).restore(backup, step -> {});

      assertThat(created.text(HIDDEN_BYTES, "TSV")).isEqualTo("0\n");
      List<String> before = released.client().text(TABLES, "TSV").lines().toList();
      released.migrate(ReleasedDatabase.NAME, List.of(Schema.pipeline()));
      assertThat(created.text(ROWS, "TSV")).isEqualTo(released.client().text(ROWS, "TSV"));
      assertThat(created.text("SELECT min(version) FROM schema_migrations", "TSV"))
          .isEqualTo("101\n");
      assertThat(created.text(TABLES, "TSV").lines())
          .as("also the tables of a schema that this build may lack, unless they are outdated")
          .containsAll(
              before.stream()
                  .filter(table -> !keptRemovedPayloads || !table.matches("fact_.*|findings"))
                  .toList());
    }
  }
}
