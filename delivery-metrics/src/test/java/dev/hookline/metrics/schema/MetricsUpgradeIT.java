package dev.hookline.metrics.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.factstore.StoredCatalog;
import dev.hookline.schema.MigrationReport;
import dev.hookline.schema.ReleasedDatabase;
import dev.hookline.schema.Schema;
import dev.hookline.testsupport.docs.Releases;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MetricsUpgradeIT {

  private static final List<Schema> PIPELINE = List.of(Schema.pipeline());

  /** Returns the newest first. Another test has the oldest release. */
  static List<Path> laterReleases() throws IOException {
    return Releases.ofCheckout().directories().stream().skip(1).toList().reversed();
  }

  @ParameterizedTest
  @MethodSource("laterReleases")
  @Thorough(except = {1, 2})
  void anUpgradeEndsLikeANewDatabase(Path release, @TempDir Path home)
      throws IOException, InterruptedException {
    try (ReleasedDatabase released = new ReleasedDatabase(release, home)) {
      released.migrate("created", Schema.all());
      released.migrate(ReleasedDatabase.NAME, Schema.all());

      assertThat(released.definitions(ReleasedDatabase.NAME))
          .isEqualTo(released.definitions("created"));
      assertThat(released.client().text("SELECT id FROM v_pull_requests", "TSV")).isNotEmpty();
    }
  }

  @Test
  void aCatalogFromBeforeTheFirstReleaseKeepsItsMeaning(@TempDir Path home)
      throws IOException, InterruptedException {
    String stored =
        """
        {"deployments":[{"by":"workflow","name":"Ship"}],"production":[],"incident_labels":["sev1"],"incident_types":[],
        "services":[{"name":"cart","repository":"acme/shop","path":"cart/"}],
        "people":[{"name":"Ada \\"L\\"","accounts":["github:ada"]}],"teams":[{"name":"shop","members":[]}],"agents":[],"bots":["ci"]}""";
    Map<String, ?> file =
        Map.of(
            "deployments", List.of(Map.of("by", "workflow", "name", "Ship")),
            "incidents", Map.of("labels", List.of("sev1")),
            "services", Map.of("cart", Map.of("repository", "acme/shop", "path", "cart/")),
            "people", Map.of("Ada \"L\"", List.of("github:ada")),
            "teams", Map.of("shop", List.of()),
            "bots", List.of("ci"));
    Path snapshot = Releases.ofCheckout().directory("283adc86");
    try (ReleasedDatabase released = new ReleasedDatabase(snapshot, home)) {
      Sql insert = Sql.of("INSERT INTO catalogs SELECT 'other', {document:String}, 1");
      released.client().execute(insert.bind("document", stored));

      released.migrate(ReleasedDatabase.NAME, Schema.all());

      ObjectMapper json = new ObjectMapper();
      assertThat(json.readTree(StoredCatalog.document(released.client(), "other")))
          .isEqualTo(json.valueToTree(file));
      assertThat(StoredCatalog.read(released.client(), "other").services()).hasSize(1);
      assertThat(StoredCatalog.read(released.client(), "acme").teams()).containsKey("shop");
      released.migrate("created", Schema.all());
      assertThat(released.definitions(ReleasedDatabase.NAME))
          .isEqualTo(released.definitions("created"));
    }
  }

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
