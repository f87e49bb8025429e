package dev.hookline.cli.command;

import static dev.hookline.clients.JsonObjects.object;
import static java.time.temporal.ChronoUnit.SECONDS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.config.HashKeyStore;
import dev.hookline.contract.RejectReason;
import dev.hookline.maintenance.erasure.ErasureFilter;
import dev.hookline.maintenance.rejects.RejectFilter;
import dev.hookline.maintenance.rejects.RejectRow;
import dev.hookline.maintenance.rejects.RejectTable;
import dev.hookline.maintenance.rejects.Replay;
import dev.hookline.panels.ResultTable.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline rejects}: inspects, replays or drops the events that the job could not count. */
@Command(
    name = "rejects",
    description = "List, show, replay or drop rejected events and conflicts.",
    footer = {
      "",
      "docs/operate/troubleshooting.md#rejected-events says what to do about each reason."
    },
    mixinStandardHelpOptions = true)
public final class RejectsCommand extends ContextCommand {

  private static final int MAX_BODY_CHARACTERS = 4_000;

  static final class Options {
    @Mixin private InstallationOption installationOption;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;
  }

  @Command(description = "List the open rejects.", mixinStandardHelpOptions = true)
  void list(@Mixin Options options, @Mixin RejectOptions selection) {
    Terminal terminal = context.terminal(options.json);
    RejectFilter filter = selection.filter();
    RejectTable table =
        new RejectTable(options.installationOption.load(context).auditor(), terminal::log);
    List<RejectRow> rejects = table.find(filter);
    terminal.printTable(
        new TextTable()
            .add(Column.text("id"), rejects.stream().map(RejectRow::id))
            .add(
                Column.text("received"),
                rejects.stream().map(row -> row.receivedAt().truncatedTo(SECONDS).toString()))
            .add(Column.text("reason"), rejects.stream().map(RejectRow::reason))
            .add(Column.text("event type"), rejects.stream().map(RejectRow::eventType))
            .add(Column.text("identity"), rejects.stream().map(RejectRow::identity)),
        "no open rejects");
    terminal.result(object("rejects", rejects.stream().map(RejectRow::toJson).toList()));
  }

  @Command(description = "Show one reject with its body.", mixinStandardHelpOptions = true)
  void show(
      @Mixin Options options,
      @Parameters(
              paramLabel = "ID",
              description = "The id of a reject as 'rejects list' prints it, such as 3/17.")
          String id) {
    Terminal terminal = context.terminal(options.json);
    RejectFilter filter = RejectFilter.of(id);
    Installation installation = options.installationOption.load(context);
    RejectTable table = new RejectTable(installation.auditor(), terminal::log);
    RejectRow reject = table.find(filter).get(0);
    ObjectNode result = reject.toJson();
    for (var field : result.properties()) {
      terminal.printLine("%-13s %s".formatted(field.getKey(), field.getValue().asText()));
    }
    Optional<String> body = table.body(reject, installation.kafka(), installation.erasureFilter());
    String text =
        body.orElse(
            reject.payloadExpired()
                ? "no body: the worker's payloadRetention has deleted it"
                : "no body: it was erased, or neither ClickHouse nor Kafka has it");
    if (!options.json) {
      terminal.print("");
      text.substring(0, Math.min(text.length(), MAX_BODY_CHARACTERS))
          .lines()
          .forEach(line -> terminal.print(ControlCharacters.toOneLine(line)));
      if (text.length() > MAX_BODY_CHARACTERS) {
        terminal.log(
            "the body is truncated after %s characters; --json prints all of it"
                .formatted(MAX_BODY_CHARACTERS));
      }
    }
    terminal.result(result.put("payload", body.orElse(null)));
  }

  @Command(
      description =
          "Send rejects to the job again. For a conflict of a custom source, the event id"
              + " is read again using the source's corrected description. Exits with 1 if any"
              + " reject is not replayed.",
      mixinStandardHelpOptions = true)
  int replay(@Mixin Options options, @Mixin RejectOptions selection) throws InterruptedException {
    Terminal terminal = context.terminal(options.json);
    RejectFilter filter = selection.explicitFilter();
    Installation installation = options.installationOption.load(context);
    RejectTable table = new RejectTable(installation.requireWriter(), terminal::log);
    ErasureFilter erasures = installation.erasureFilter();
    List<String> replayed = new ArrayList<>();
    List<String> refused = new ArrayList<>();
    boolean jobRuns = new FlinkClient(installation.flink()).runningJob().value().isPresent();
    if (!jobRuns) {
      terminal.log("the job does not run, so the replay cannot confirm that it stores the events");
    }
    try (Replay replay =
        new Replay(
            installation.kafka(),
            table,
            jobRuns,
            org -> installation.organisation(org, context.environment()),
            new HashKeyStore(installation.connectionStore(), context.environment()))) {
      replay.run(
          filter,
          outcome -> {
            terminal.printLine(outcome.id() + " " + erasures.scrub(outcome.text()));
            (outcome.replayed() ? replayed : refused).add(outcome.id());
          });
    }
    terminal.print(replayed.size() + " replayed, " + refused.size() + " not replayed");
    terminal.result(object("replayed", replayed, "refused", refused));
    return refused.isEmpty() ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }

  @Command(
      description =
          "Remove rejects from the list and the web page. Their rows are kept for the audit.",
      mixinStandardHelpOptions = true)
  void drop(@Mixin Options options, @Mixin RejectOptions selection) {
    Terminal terminal = context.terminal(options.json);
    RejectFilter filter = selection.explicitFilter();
    RejectTable table =
        new RejectTable(options.installationOption.load(context).requireWriter(), terminal::log);
    List<RejectRow> rejects = table.drop(filter);
    if (rejects.stream().anyMatch(reject -> reject.has(RejectReason.WINDOW_EXPIRED))) {
      terminal.log("the audit still reports window_expired: those hours lack an event");
    }
    terminal.print(rejects.size() + " dropped");
    terminal.result(object("dropped", rejects.stream().map(RejectRow::id).toList()));
  }
}
