package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.LocalInstallation;
import dev.hookline.cli.LocalInstallation.LocalProcess;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.TargetStatus;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.importer.reconcile.HookCompleteness;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline status}. */
@Command(
    name = "status",
    description = "Show what runs, how far the job is behind, and the last delivery of each org.",
    footer = {"", "Exit code 0 when every part is up and the job runs, else 1."},
    mixinStandardHelpOptions = true)
public final class StatusCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private InstallationOption target;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  StatusCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Terminal terminal = context.terminal(json);
    Optional<LocalInstallation> local =
        target.given(context).isPresent() ? Optional.empty() : LocalInstallation.find(context);
    if (target.given(context).isEmpty() && local.isEmpty()) {
      terminal.say("no stack is up in " + context.home() + ": './hookline up --detach' starts one");
      terminal.result(JsonNodeFactory.instance.objectNode().put("up", false));
      return ExitCode.CHECK_FAILED;
    }
    Installation deployment = target.load(context);
    TargetStatus status;
    try (Progress progress = terminal.progress("asking")) {
      progress.at("the gateway, Kafka, Flink and ClickHouse");
      status = TargetStatus.read(deployment);
    }
    List<LocalProcess> processes = local.map(LocalInstallation::processes).orElse(List.of());
    local
        .filter(stack -> !stack.phase().equals("ready"))
        .ifPresent(stack -> terminal.note("the stack is " + stack.phase()));
    print(terminal, deployment, status, processes);
    terminal.result(json(deployment, status, processes));
    return status.good() ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }

  private static void print(
      Terminal terminal, Installation target, TargetStatus status, List<LocalProcess> processes) {
    status
        .servers()
        .forEach(
            (server, health) ->
                terminal.say(
                    "%-16s %-10s %s"
                        .formatted(
                            server.label(), health.state().label(), server.address(target))));
    processes.forEach(
        process ->
            terminal.say(
                "%-16s %-10s pid %d".formatted(process.name(), process.state(), process.pid())));
    status.settings().ifPresent(settings -> settings.lines().forEach(terminal::say));
    terminal.say(
        "job %s, %s, %s"
            .formatted(
                status.jobState(),
                status
                    .lag()
                    .map(
                        lag ->
                            "behind by %d records and %s".formatted(lag.records(), text(lag.age())))
                    .orElse("lag unknown"),
                status
                    .checkpointAge()
                    .map(age -> "last checkpoint " + text(age) + " ago")
                    .orElse("no checkpoint known")));
    status
        .lastDelivery()
        .forEach((org, time) -> terminal.say("last delivery of " + org + ": " + time));
    if (status.hooks().isEmpty()) {
      terminal.say("missed deliveries: unknown, because 'hookline reconcile' has checked no hook");
    }
    status.hooks().forEach(hook -> terminal.say(hook.text()));
    target.console().ifPresent(page -> terminal.say("web page: " + page));
    status.problems().forEach(terminal::note);
  }

  private static String text(Duration duration) {
    return String.format(Locale.ROOT, "%.1f s", seconds(duration));
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }

  private static ObjectNode json(
      Installation target, TargetStatus status, List<LocalProcess> processes) {
    ObjectNode result = JsonNodeFactory.instance.objectNode().put("up", true);
    ArrayNode parts = result.putArray("parts");
    status
        .servers()
        .forEach(
            (server, health) ->
                parts
                    .addObject()
                    .put("name", server.label())
                    .put("state", health.state().label())
                    .put("endpoint", server.address(target)));
    ArrayNode list = result.putArray("processes");
    processes.forEach(
        process ->
            list.addObject()
                .put("name", process.name())
                .put("state", process.state())
                .put("pid", process.pid()));
    status.settings().ifPresent(settings -> result.set("gateway_settings", settings.json()));
    result.put("job_state", status.jobState());
    result.put("lag_records", status.lag().map(WebhookLog.Lag::records).orElse(null));
    result.put("lag_seconds", status.lag().map(lag -> seconds(lag.age())).orElse(null));
    result.put(
        "last_checkpoint_age_seconds",
        status.checkpointAge().map(StatusCommand::seconds).orElse(null));
    ObjectNode deliveries = result.putObject("last_delivery");
    status.lastDelivery().forEach(deliveries::put);
    status.hooks().stream()
        .map(HookCompleteness::json)
        .forEach(result.putArray("completeness")::add);
    ArrayNode problems = result.putArray("problems");
    status.problems().forEach(problems::add);
    return result;
  }
}
