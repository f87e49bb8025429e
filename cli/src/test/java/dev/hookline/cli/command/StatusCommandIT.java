package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.status.Figure;
import dev.hookline.status.Status;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatusCommandIT extends AuditedInstallation {

  @Test
  void textAndJsonHaveTheSameVerdictOnTheData() throws IOException {
    JsonNode data = new ObjectMapper().readTree(status("status", "--json")).get("data");

    assertThat(data.get("level").asText()).isEqualTo("bad");
    assertThat(status("status")).contains("data        " + data.get("title").asText());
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
