package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.status.Figure;
import dev.hookline.status.Status;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StatusCommandIT extends AuditedInstallation {

  @Test
  void textAndJsonHaveTheSameVerdictOnTheData() throws IOException {
    JsonNode data = new ObjectMapper().readTree(commands.run("status", "--json").out()).get("data");

    assertThat(data.get("level").asText()).isEqualTo("bad");
    assertThat(commands.run("status").out()).contains("data        " + data.get("title").asText());
  }

  @Test
  void theMetricsHaveTheDiskOfClickHouse() {
    Status status = installation.status();
    assertThat(status.metrics()).contains("hookline_pipeline_disk_free_bytes ");
    assertThat(status.figures().get(Figure.DISK_FREE_BYTES))
        .isPositive()
        .isLessThanOrEqualTo(status.figures().get(Figure.DISK_SIZE_BYTES));
  }
}
