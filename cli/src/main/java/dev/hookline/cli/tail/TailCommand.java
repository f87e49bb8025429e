package dev.hookline.cli.tail;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.InstallationCommand;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.gateway.RefusalReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hookline tail}: prints deliveries as they are stored, rejected or refused. */
@Command(
    name = "tail",
    description = "Print deliveries as they are stored or refused.",
    footer = {
      "",
      "A filter takes several values, separated by commas. Duplicates are not shown.",
      "The fields of --json: received_at, outcome, org, source, type, id, delivery_id, reason, signed."
    })
public final class TailCommand extends InstallationCommand {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> OUTCOMES = List.of("stored", "rejected", "refused");

  @Option(names = "--org", split = ",", paramLabel = "ORG", description = "Only this organisation.")
  private List<String> orgs = new ArrayList<>();

  @Option(
      names = "--source",
      split = ",",
      paramLabel = "SOURCE",
      description = "Only this source, such as github or stripe.")
  private List<String> sources = new ArrayList<>();

  @Option(names = "--type", split = ",", paramLabel = "TYPE", description = "Only this event type.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--outcome",
      split = ",",
      paramLabel = "OUTCOME",
      description = "Only stored, rejected (by the job) or refused (by a gateway).")
  private List<String> outcomes = new ArrayList<>();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Exit after N lines. Default: run until Ctrl-C.")
  private long remaining = Long.MAX_VALUE;

  @Option(names = "--json", description = "Print one JSON object for each delivery.")
  private boolean isJson;

  @Override
  public Integer call() throws InterruptedException {
    if (!OUTCOMES.containsAll(outcomes)) {
      throw HooklineException.error("--outcome must be one of " + OUTCOMES + "; got " + outcomes);
    }
    if (remaining < 1) {
      throw HooklineException.error("--limit must be 1 or more; got " + remaining);
    }
    Terminal terminal = context.terminal(isJson);
    Installation installation = loadInstallation();
    NewEventReader events =
        new NewEventReader(installation.auditor().withTimeout(Duration.ofSeconds(30)));
    RefusalReader gateways = new RefusalReader(installation.admin().all());
    List<String> reported = gateways.readNew().problems();
    reported.forEach(terminal::log);
    terminal.log("waiting for deliveries; an event is stored with the job's next checkpoint");
    // The output has an error once its reader has gone, as in "tail | head".
    while (remaining > 0 && !context.out().checkError()) {
      Sleeper.SYSTEM.sleep(Duration.ofSeconds(1));
      RefusalReader.Reading reading = gateways.readNew();
      reading.refusals().forEach(refusal -> print(TailLine.of(refusal), terminal));
      if (reading.missed() > 0) {
        terminal.log("too many refusals at once, so these are not shown: " + reading.missed());
      }
      List<String> problems = new ArrayList<>(reading.problems());
      try {
        events.readNew(line -> print(line, terminal), terminal::log);
      } catch (ClickHouseException e) {
        if (!ClickHouseException.isTransient(e)) {
          throw e;
        }
        problems.add("ClickHouse is unavailable; its events will follow when it is back");
      }
      if (!problems.equals(reported)) {
        problems.forEach(terminal::log);
      }
      reported = problems;
    }
    return ExitCode.OK;
  }

  private void print(TailLine line, Terminal terminal) {
    if (remaining > 0
        && allows(outcomes, line.outcome())
        && allows(orgs, line.org())
        && allows(types, line.type())
        && (allows(sources, line.source())
            || allows(sources, line.source().replaceFirst("^custom-", "")))) {
      remaining--;
      if (isJson) {
        terminal.result(JSON.valueToTree(line));
      } else {
        terminal.print(line.text());
      }
    }
  }

  private static boolean allows(List<String> filter, String value) {
    return filter.isEmpty() || filter.stream().anyMatch(value::equalsIgnoreCase);
  }
}
