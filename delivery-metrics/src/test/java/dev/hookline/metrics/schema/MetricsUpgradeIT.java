package dev.hookline.metrics.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigrationReport;
import dev.hookline.schema.ReleasedDatabase;
import dev.hookline.schema.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsUpgradeIT {

  private static final List<Schema> PIPELINE = List.of(Schema.pipeline());

  @Test
  void everyWayToThisReleaseEndsWithTheSameTablesAndViews(@TempDir Path home)
      throws IOException, InterruptedException {
    try (ReleasedDatabase released = new ReleasedDatabase(home)) {
      released.migrate("created", Schema.all());
      Map<String, String> created = released.definitions("created");
      assertThat(created).containsKeys("fact_changes", "v_dora", "schema_migrations_metrics");

      released.migrate(ReleasedDatabase.NAME, PIPELINE);
      released.migrate(ReleasedDatabase.NAME, Schema.all());
      assertThat(released.definitions(ReleasedDatabase.NAME)).as("upgraded").isEqualTo(created);
      assertThat(released.client().text("SELECT id FROM v_pull_requests", "TSV")).isNotEmpty();

      released.migrate("extended", PIPELINE);
      MigrationReport added = released.migrate("extended", Schema.all());
      assertThat(added.isNewDatabase()).isFalse();
      assertThat(released.definitions("extended")).as("added later").isEqualTo(created);

      assertThat(released.migrate("created", PIPELINE).droppedViews()).isEmpty();
      assertThat(released.definitions("created")).as("after the pipeline alone").isEqualTo(created);
    }
  }
}
