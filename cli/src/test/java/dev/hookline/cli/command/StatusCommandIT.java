package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.status.Figure;
import dev.hookline.clients.status.Status;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatusCommandIT extends ImportingInstallation {

  @Test
  void textAndJsonNameOnlyTheOrganisationThatIsBehind() throws IOException {
    lines("TRUNCATE TABLE fact_progress");
    lines(
        """
        INSERT INTO fact_progress (org, current_at)
        VALUES ('', '2026-01-05 10:00:00'), ('busy', '2026-01-05 10:00:00'), ('quiet', '2100-01-01 00:00:00')""");

    assertThat(status("status"))
        .containsPattern("current until 2026-01-05T10:00:00Z, .+ ago; organisations behind: 1\n")
        .containsPattern(
            "The metrics of busy are .+ behind: they may lack events since 2026-01-05T10:00:00Z")
        .doesNotContain("quiet");
    JsonNode json = new ObjectMapper().readTree(status("status", "--json"));
    assertThat(json.get("facts_behind").toString())
        .isEqualTo("{\"busy\":\"2026-01-05T10:00:00Z\"}");
    assertThat(json.get("facts_current_at").asText()).isEqualTo("2026-01-05T10:00:00Z");
    assertThat(json.get("problems").toString()).contains("The metrics of busy are");
  }

  @Test
  void theMetricsHaveTheDiskOfClickHouse() {
    Status status = Installation.load(home.resolve("installation.yaml"), Map.of()).status();
    assertThat(status.metrics()).contains("hookline_pipeline_disk_free_bytes ");
    assertThat(status.figures().get(Figure.DISK_FREE_BYTES))
        .isPositive()
        .isLessThanOrEqualTo(status.figures().get(Figure.DISK_SIZE_BYTES));
  }

  private String status(String... arguments) {
    Map<String, String> environment =
        Map.of("HOOKLINE_INSTALLATION", home.resolve("installation.yaml").toString());
    return CommandRun.of(home, environment, arguments).out();
  }
}
