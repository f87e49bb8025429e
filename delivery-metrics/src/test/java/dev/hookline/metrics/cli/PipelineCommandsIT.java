package dev.hookline.metrics.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.command.AuditedInstallation;
import dev.hookline.clients.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests what the delivery metrics add to the pipeline's commands, without a running worker. */
class PipelineCommandsIT extends AuditedInstallation {

  @Test
  void theStatusNamesOnlyTheOrganisationThatIsBehind() throws IOException {
    database.run(
        """
        INSERT INTO fact_progress (org, current_at)
        VALUES ('', '2026-01-05 10:00:00'), ('busy', '2026-01-05 10:00:00')""");

    database.run("INSERT INTO fact_progress SELECT 'quiet', now64(3)");
    JsonNode json = new ObjectMapper().readTree(commands.run("status", "--json").out());
    assertThat(json.get("facts_behind").toString())
        .isEqualTo("{\"busy\":\"2026-01-05T10:00:00Z\"}");
    assertThat(json.get("facts_current_at").asText()).isEqualTo("2026-01-05T10:00:00Z");
  }

  @Test
  void theAuditReportsOnTheEventsThoughTheFactsAreStuck() {
    CommandRun audit = commands.run("audit", "--wait", "15");

    assertThat(audit.out().replaceAll(" +", " "))
        .containsSubsequence(
            "event audit passed: every accepted event is counted exactly once\n",
            "fact_difference unchecked\n",
            "the facts were not checked, and all other counts are final\n",
            "audit failed: not settled\n");
    assertThat(audit.exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
  }

  @Test
  void anErasureSaysThatTheMetricsDoNotShowItYet() {
    assertThat(commands.output("erase", "abbott", "--yes"))
        .contains("The metrics do not show this yet, and no worker responds");
  }

  @Test
  void anOldCatalogFileBringsNoErasedNameBack() throws IOException {
    Path catalog =
        Files.writeString(
            home.resolve("catalog.yaml"),
            "{organisation: acme, people: {Bud Abbott: ['github:abbott']}, teams: {shop: [Bud Abbott]}}");
    assertThat(commands.output("catalog", "apply", catalog.toString())).contains("applied");
    assertThat(commands.run("erase", "abbott").out()).contains("bud abbott (catalog)");
    erase();

    CommandRun again = commands.run("catalog", "apply", catalog.toString());

    assertThat(again.err()).contains("names an erased person");
    assertThat(again.out()).contains("nothing to change");
    assertThat(tablesWithTheName()).isEmpty();
  }
}
