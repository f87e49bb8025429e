package dev.hookline.metrics.cli;

import static dev.hookline.cli.CliContext.COMMAND;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.JsonCommand;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactProgress;
import dev.hookline.findings.FindingStore;
import dev.hookline.reports.api.FindingsAnswer;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code hookline findings} command, which prints shifts in the metrics, services that have
 * stopped deploying, and CI jobs that are flaky or wait long for a runner.
 */
@Command(
    name = "findings",
    description = "Show what changed and since when: shifts, stalls and flaky jobs.",
    footer = {
      "",
      "delivery-metrics/docs/findings-reference.md describes the method, and how often it is wrong."
    })
public final class FindingsCommand extends JsonCommand {

  @Option(names = "--org", description = "The organisation. Optional if there is only one.")
  private String org = "";

  @Option(names = "--service", description = "Only the findings of this service.")
  private String service = "";

  @Option(names = "--team", description = "Only the findings of this team and its services.")
  private String team = "";

  @Option(
      names = "--refresh",
      description = "Compute the findings now, instead of waiting for the worker's hourly run.")
  private boolean refresh;

  @Override
  public Integer call() {
    Installation installation = loadInstallation();
    ClickHouseClient analyst = installation.analyst();
    Terminal terminal = terminal();
    Map<String, String> filter = Map.of("org", org, "service", service, "team", team);
    org = FilterOptions.parse(installation, filter).org();
    FactProgress.Reading facts = new FactProgress(analyst).read().of(org);
    facts.warnings().forEach(warning -> terminal.log("warning: " + warning));
    if (refresh) {
      new FindingStore(installation.requireWriter()).update(org, facts.now());
    }
    ObjectNode result = FindingsAnswer.read(analyst, org, service, team);
    print(terminal, org, result);
    terminal.result(result);
    return ExitCode.OK;
  }

  /**
   * Prints the findings of a {@link FindingsAnswer}, and then how many metrics had enough data to
   * be tested. A finding that is an effect of another one is printed as a line below its cause.
   */
  public static void print(Terminal terminal, String org, JsonNode answer) {
    answer.get("findings").forEach(finding -> printFinding(terminal, org, finding));
    terminal.printLine(summary(answer));
  }

  private static void printFinding(Terminal terminal, String org, JsonNode finding) {
    if (!finding.get("position").equals(finding.get("main_position"))) {
      return;
    }
    terminal.printLine(finding.get("text").asText());
    Stream.concat(Stream.of(finding.get("detail")), finding.get("effects").valueStream())
        .filter(line -> !line.asText().isEmpty())
        .forEach(line -> terminal.printLine("  " + line.asText()));
    terminal.print("  Rows: " + ControlCharacters.toOneLine(rowsCommand(org, finding)));
    terminal.print("");
  }

  /** Returns the {@code hookline} command line that lists the data behind a finding. */
  private static String rowsCommand(String org, JsonNode finding) {
    String from = " --from " + finding.get("since").asText().substring(0, "2026-01-01".length());
    String command =
        switch (finding.get("kind").asText()) {
          case "stall" -> "panel not-yet-live";
          case "flaky job", "starved job" -> "panel jobs" + from;
          default -> "explain " + finding.get("metric").asText() + from;
        };
    String subject = finding.get("subject").asText();
    String quoted =
        subject.matches("[\\w./-]+") ? subject : "'" + subject.replace("'", "'\\''") + "'";
    String option = finding.get("subject_kind").asText().replace("repository", "repo");
    String filter = option.equals("organisation") ? "" : " --" + option + " " + quoted;
    String stage = finding.get("stage").asText().replace("pickup", "first-review");
    String series = stage.isEmpty() ? "" : " --series " + stage;
    return "%s %s --org %s%s%s".formatted(COMMAND, command, org, filter, series);
  }

  private static String summary(JsonNode result) {
    if (result.get("computed_at").isNull()) {
      return "The findings are not computed yet. Wait for the worker, or add --refresh.";
    }
    long tested = result.get("tested_series").asLong();
    boolean isEmpty = result.get("findings").isEmpty();
    long small = result.get("series_with_too_little_data").asLong();
    String nothing = isEmpty ? "Nothing" : "Nothing else";
    if (tested + small == 0) {
      return nothing
          + " was tested for these filters. The test covers each service and each team as a whole.";
    }
    if (tested == 0) {
      return nothing
          + " could be tested, because there is too little data."
          + " A test needs 10 weeks with data, and 12 changes or deployments.";
    }
    return "%s%d of %d metrics had enough data for the test at %s."
        .formatted(
            isEmpty ? "Nothing was found, but a small shift can hide in noise. " : "",
            tested,
            tested + small,
            result.get("computed_at").asText().replaceFirst("T(.....).*", " $1 UTC"));
  }
}
