package dev.hookline.maintenance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Settings;
import dev.hookline.schema.ReleasedDatabase;
import dev.hookline.schema.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedBackupIT {

  private static final String ROWS =
      """
      SELECT (SELECT (count(), sum(cityHash64(event_id, payload))) FROM normalized_events FINAL),
          (SELECT count() FROM pull_requests FINAL), (SELECT sum(events) FROM v_events_by_hour)""";

  @Test
  void aBackupOfTheOldestReleaseRestoresIntoANewDatabase(@TempDir Path home)
      throws IOException, InterruptedException {
    try (ReleasedDatabase released = new ReleasedDatabase(home)) {
      BackupConfig config = Settings.of(BackupConfig.class, Map.of("to", released.backups()));
      Backup backup = new BackupService(released.client(), config).create(true);
      released.migrate("created", List.of(Schema.pipeline()));
      ClickHouseClient created = released.client("created");

      new BackupService(created, config).restore(backup, step -> {});

      assertThat(created.text(ROWS, "TSV")).isEqualTo(released.client().text(ROWS, "TSV"));
      assertThat(created.text("SELECT min(version) FROM schema_migrations", "TSV"))
          .isEqualTo("101\n");
      String tables =
          "SELECT name FROM system.tables WHERE database = currentDatabase() AND engine NOT LIKE '%View'";
      assertThat(created.text(tables, "TSV").lines())
          .as("also the tables of a schema that this build may lack")
          .containsAll(released.client().text(tables, "TSV").lines().toList());
    }
  }
}
