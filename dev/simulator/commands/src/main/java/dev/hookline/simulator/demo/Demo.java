package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.audit.Audit;
import dev.hookline.audit.AuditLog;
import dev.hookline.audit.AuditReport;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.catalog.CatalogDocument;
import dev.hookline.cli.catalog.CatalogTable;
import dev.hookline.cli.command.ImportCommand;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.jira.JiraProvider;
import dev.hookline.simulator.acme.AcmeHistory;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.HistoryLog;
import dev.hookline.simulator.traffic.InvalidRequest;
import dev.hookline.simulator.traffic.ScheduledDelivery;
import dev.hookline.simulator.traffic.Sender;
import dev.hookline.simulator.traffic.SenderHistory;
import dev.hookline.simulator.traffic.Traffic;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends deliveries, kills a TaskManager in a checkpoint, and checks that each is counted once. */
public final class Demo {

  static final String ORG = AcmeHistory.ORG;
  private static final int MAX_IN_FLIGHT = 128;
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration AUDIT_TIMEOUT = Duration.ofMinutes(5);

  /** How far the clock of a gateway on another machine may be behind. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

  /** Requests that the gateway must reject. */
  private static final List<InvalidRequest> INVALID_REQUESTS =
      List.of(
          InvalidRequest.WRONG_SIGNATURE,
          InvalidRequest.NO_SIGNATURE,
          InvalidRequest.NO_EVENT_TYPE,
          InvalidRequest.NO_ID,
          InvalidRequest.BROKEN_JSON,
          InvalidRequest.NO_BODY,
          InvalidRequest.UNKNOWN_ORGANISATION);

  private final long startedNanos = System.nanoTime();
  private final CliContext context;
  private final Optional<Installation> remote;
  private final Terminal terminal;
  private final @Nullable Integer events;
  private final double rate;
  private final boolean exit;

  /**
   * Prepares a run.
   *
   * @param remote the installation to send to; empty to start the local stack
   * @param events null for all that the company has
   * @param rate deliveries a second; 0 for unthrottled
   * @param exit whether to stop the stack at the end
   */
  public Demo(
      CliContext context,
      Optional<Installation> remote,
      Terminal terminal,
      @Nullable Integer events,
      double rate,
      boolean exit) {
    this.context = context;
    this.remote = remote;
    this.terminal = terminal;
    this.events = events;
    this.rate = rate;
    this.exit = exit;
  }

  /** Runs the demo and returns the exit code. On a remote installation it shows no figures. */
  public int run() throws IOException, InterruptedException {
    if (remote.isPresent()) {
      DemoReport report = sendAndCheck(remote.get(), null, step -> {});
      if (remote.get().writer().isPresent()) {
        applyCatalog(remote.get());
      }
      DemoText.proof(terminal, report);
      conclude(report);
      return report.exitCode();
    }
    try (Supervisor stack = start(context, terminal)) {
      Installation installation = stack.installation();
      // The audit first waits and then uses one core, so the figures are prepared beside it.
      CompletableFuture<Void> auditing = new CompletableFuture<>();
      CompletableFuture<Void> settled = new CompletableFuture<>();
      CompletableFuture<DeliveryFigures> reading =
          auditing
              .thenRunAsync(() -> applyCatalog(installation))
              .thenCombineAsync(settled, (a, b) -> DeliveryFigures.read(installation, ORG));
      DemoReport report;
      try (StackMonitor monitor = new StackMonitor(stack, terminal)) {
        report =
            sendAndCheck(
                installation,
                monitor,
                step -> (step.equals(Audit.RECOUNTING) ? settled : auditing).complete(null));
      }
      DeliveryFigures figures = result(reading);
      figures.into(report.json().putObject("delivery"));
      DemoText.proof(terminal, report);
      figures.show(terminal);
      DemoText.nextCommands(terminal, exit);
      if (!exit) {
        DemoText.addresses(terminal, installation);
      }
      conclude(report);
      DemoText.invitation(terminal);
      if (!exit) {
        terminal.log("everything stays up; Ctrl-C stops it, the data stays");
        stack.awaitClosed();
      }
      return report.exitCode();
    }
  }

  private static <T> T result(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Starts the local stack, and fails if its job does not run. */
  static Supervisor start(CliContext context, Terminal terminal) {
    // The people are simulated, or those of a clone on this machine.
    Supervisor stack =
        Supervisor.start(
            context.withDefault("HOOKLINE_PEOPLE", "visible"),
            context.root().resolve("conf/demo.yaml"),
            terminal);
    Optional<String> failure = stack.jobFailure();
    if (failure.isPresent()) {
      stack.close();
      throw HooklineException.error("the job does not run: " + failure.get());
    }
    return stack;
  }

  /** A webhook about a membership has no time, so only a catalog can give the past its teams. */
  private void applyCatalog(Installation installation) {
    CatalogTable table = new CatalogTable(installation);
    CatalogTable.Stored stored = table.read(ORG);
    Path file = context.root().resolve("conf/demo-catalog.yaml");
    if (stored.version() == 0 && Files.exists(file)) {
      table.replace(stored, CatalogDocument.load(file));
    }
  }

  private void conclude(DemoReport report) {
    terminal.print(report.verdict());
    terminal.result(report.json());
  }

  /**
   * Sends, audits, and compares the history with the rows. The monitor is null for a remote
   * installation.
   */
  private DemoReport sendAndCheck(
      Installation installation, @Nullable StackMonitor monitor, Consumer<String> auditSteps)
      throws IOException, InterruptedException {
    DemoWorkload workload = workload(installation);
    Instant start = Instant.now();
    SenderHistory history = send(installation, workload, monitor);
    AuditReport audit =
        audit(installation, remote.isPresent() ? start.minus(MAX_CLOCK_SKEW) : start, auditSteps);
    HistoryCheck check = HistoryCheck.read(history, installation.analyst(), start);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("sent", history.sent().size());
    json.put("pings", workload.pings());
    json.put("acknowledged", history.acknowledged().size());
    json.put("redelivered", history.redelivered());
    json.put("refused", history.sent().size() - history.possible().size());
    check.into(json);
    json.put("physical_duplicates", audit.toJson().path("physical_duplicates").asLong());
    json.put("view_difference", audit.toJson().path("view_difference").asLong());
    if (monitor != null) {
      monitor.into(json);
    }
    json.put("seconds", Math.round((System.nanoTime() - startedNanos) / 1e8) / 10.0);
    json.set("audit", audit.toJson());
    return new DemoReport(json, check, audit.settled(), audit.passed(), monitor != null);
  }

  private DemoWorkload workload(Installation installation) throws InterruptedException {
    try (WebhookLog log = new WebhookLog(installation.kafka())) {
      if (log.lag().records() > 0) { // as after an interrupted run
        ImportCommand.awaitJob(installation, terminal);
      }
    }
    Map<String, String> secrets = new HashMap<>();
    for (String source : List.of(GitHubProvider.NAME, JiraProvider.NAME)) {
      secrets.put(source, installation.webhookSecret(ORG, source, context.environment()));
    }
    return new DemoWorkload(
        DemoWorkload.missing(installation.analyst(), Instant.now()), events, secrets);
  }

  private SenderHistory send(
      Installation installation, DemoWorkload workload, @Nullable StackMonitor monitor)
      throws IOException, InterruptedException {
    try (HistoryLog log = new HistoryLog(context.home().resolve("demo-history.jsonl"));
        Sender sender = new Sender(List.of(installation.gateway()), log);
        Traffic traffic = new Traffic(sender, workload, workload.size(), rate, MAX_IN_FLIGHT);
        Progress progress = terminal.progress("sending")) {
      INVALID_REQUESTS.forEach(
          invalid -> sendInvalid(invalid, workload.invalid(invalid), sender, log));
      progress.setStep(workload.size() + " deliveries; retrying until each has a final response");
      traffic.start();
      if (monitor != null) {
        monitor.killDuring(traffic, workload.size());
      }
      traffic.awaitResponses(RESPONSE_TIMEOUT);
      if (monitor != null) {
        progress.setStep("all sent; waiting for the job to recover from the kill");
        monitor.awaitRecovery();
      }
      return log.history();
    }
  }

  private static void sendInvalid(
      InvalidRequest invalid, ScheduledDelivery delivery, Sender sender, HistoryLog log) {
    sender.deliver(delivery.spec(), delivery.request()).join();
    List<Attempt> attempts = log.history().attempts(delivery.spec().identity());
    Attempt last = attempts.get(attempts.size() - 1);
    if (invalid == InvalidRequest.WRONG_SIGNATURE
        && last.status() == InvalidRequest.UNKNOWN_ORGANISATION.status()) {
      throw HooklineException.error(
          "the demo sends to the organisation "
              + ORG
              + ", which the gateway does not have for github: keep it in the gateway's file");
    }
    if (last.status() != invalid.status()) {
      throw HooklineException.checkFailed(
          "a delivery with %s must get %d; got %d %s"
              .formatted(invalid, invalid.status(), last.status(), last.detail()));
    }
  }

  /** Audits only this run, so that an old log does not slow down the demo. */
  private AuditReport audit(Installation installation, Instant since, Consumer<String> steps)
      throws InterruptedException {
    try (Progress progress = terminal.progress("auditing")) {
      progress.setStep("waiting for the job to catch up, then comparing Kafka with ClickHouse");
      AuditReport report =
          new Audit(
                  installation.connections(),
                  Optional.of(since.truncatedTo(ChronoUnit.SECONDS)),
                  AUDIT_TIMEOUT,
                  steps)
              .run();
      AuditLog.add(installation.writer(), report).ifPresent(terminal::log);
      return report;
    }
  }
}
