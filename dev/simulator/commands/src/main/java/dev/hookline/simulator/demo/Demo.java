package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.audit.Audit;
import dev.hookline.audit.AuditLog;
import dev.hookline.audit.AuditReport;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.catalog.Catalog;
import dev.hookline.cli.catalog.CatalogDocument;
import dev.hookline.cli.catalog.CatalogTable;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.Settings;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.jira.JiraProvider;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.HistoryLog;
import dev.hookline.simulator.traffic.InvalidRequest;
import dev.hookline.simulator.traffic.ScheduledDelivery;
import dev.hookline.simulator.traffic.Sender;
import dev.hookline.simulator.traffic.Traffic;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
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

/** Sends deliveries, kills a TaskManager in a checkpoint, and checks that each is counted once. */
public final class Demo {

  private static final String ORG = "acme";
  private static final int AT_ONCE = 16;
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(5);
  private static final Duration AUDIT_LIMIT = Duration.ofMinutes(5);

  /** How far the clock of a gateway on another machine may be behind. */
  private static final Duration CLOCK_DIFFERENCE = Duration.ofMinutes(5);

  /** What the gateway must refuse. */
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
  private final int events;
  private final double rate;
  private final long seed;
  private final boolean exit;

  /**
   * Prepares a run.
   *
   * @param context what the command finds around itself
   * @param remote the deployment to send to; empty to start the local stack
   * @param terminal for progress and results
   * @param events how many deliveries, 1 or more
   * @param rate deliveries a second, or 0 for as fast as they are answered
   * @param seed of the deliveries; null for another one in each run
   * @param exit whether to stop everything at the end
   */
  public Demo(
      CliContext context,
      Optional<Installation> remote,
      Terminal terminal,
      int events,
      double rate,
      Long seed,
      boolean exit) {
    this.context = context;
    this.remote = remote;
    this.terminal = terminal;
    this.events = events;
    this.rate = rate;
    this.seed = seed == null ? Clock.systemUTC().millis() : seed;
    this.exit = exit;
  }

  /**
   * Runs it on a new local stack, or on a target, where nothing is started and nothing killed.
   *
   * @return the command's exit code
   */
  public int run() throws IOException, InterruptedException {
    if (remote.isPresent()) {
      DemoReport report = sendAndCheck(remote.get(), null, step -> {});
      DemoText.proof(terminal, report);
      conclude(report);
      return report.exitCode();
    }
    try (Supervisor stack = start()) {
      stack
          .jobFailure()
          .ifPresent(
              failure -> {
                throw HooklineException.error("the job does not run: " + failure);
              });
      Installation target = stack.installation();
      // The audit first waits and then uses one core, so the figures are prepared beside it.
      CompletableFuture<Void> auditing = new CompletableFuture<>();
      CompletableFuture<Void> settled = new CompletableFuture<>();
      CompletableFuture<DeliveryFigures> reading =
          auditing
              .thenRunAsync(() -> applyCatalog(target))
              .thenCombineAsync(settled, (a, b) -> DeliveryFigures.read(target, ORG));
      DemoReport report;
      try (StackMonitor watch = new StackMonitor(stack, terminal)) {
        report =
            sendAndCheck(
                target,
                watch,
                step -> (step.equals(Audit.RECOUNTING) ? settled : auditing).complete(null));
      }
      DeliveryFigures figures = result(reading);
      figures.into(report.json().putObject("delivery"));
      DemoText.proof(terminal, report);
      figures.show(terminal);
      DemoText.nextCommands(terminal, exit);
      if (!exit) {
        DemoText.addresses(terminal, target);
      }
      conclude(report);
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

  private Supervisor start() {
    // the people of the demo are simulated
    return Supervisor.start(
        context.withDefault("HOOKLINE_PEOPLE", "visible"),
        context.root().resolve("conf/demo.yaml"),
        terminal);
  }

  /** A webhook about a membership has no time, so only a catalog can give the past its teams. */
  private void applyCatalog(Installation target) {
    CatalogTable table = new CatalogTable(target);
    CatalogTable.Stored stored = table.read(ORG);
    if (stored.version() == 0) {
      Path file = context.root().resolve("conf/demo-catalog.yaml");
      table.replace(ORG, stored, CatalogDocument.of(Settings.load(file, Catalog.class, Map.of())));
    }
  }

  private void conclude(DemoReport report) {
    terminal.print(report.verdict());
    terminal.result(report.json());
  }

  /**
   * Sends, waits for the audit, and compares the sender's history with the rows.
   *
   * @param watch kills and measures the local stack; null on a target
   */
  private DemoReport sendAndCheck(
      Installation target, StackMonitor watch, Consumer<String> auditSteps)
      throws IOException, InterruptedException {
    terminal.log("seed " + seed);
    Instant start = Instant.now();
    History history = send(target, watch);
    AuditReport audit =
        audit(target, remote.isPresent() ? start.minus(CLOCK_DIFFERENCE) : start, auditSteps);
    HistoryCheck check = HistoryCheck.read(history, target.analyst(), start);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("sent", history.sent().size());
    json.put("acknowledged", history.acknowledged().size());
    json.put("redelivered", history.redelivered());
    json.put("refused", history.sent().size() - history.possible().size());
    check.into(json);
    json.put("physical_duplicates", audit.toJson().path("physical_duplicates").asLong());
    json.put("view_difference", audit.toJson().path("view_difference").asLong());
    if (watch != null) {
      watch.into(json);
    }
    json.put("seconds", Math.round((System.nanoTime() - startedNanos) / 1e8) / 10.0);
    json.set("audit", audit.toJson());
    return new DemoReport(json, check, audit.settled(), audit.passed(), watch != null);
  }

  private History send(Installation target, StackMonitor watch)
      throws IOException, InterruptedException {
    Map<String, String> secrets = new HashMap<>();
    for (String source : List.of(GitHubProvider.NAME, JiraProvider.NAME)) {
      secrets.put(source, target.webhookSecret(ORG, source, context.environment()));
    }
    DemoWorkload workload = new DemoWorkload(ORG, events, seed, Instant.now(), secrets);
    try (HistoryLog log = new HistoryLog(context.home().resolve("demo-history.jsonl"));
        Sender sender = new Sender(List.of(target.gateway()), log);
        Traffic traffic = new Traffic(sender, workload, events, rate, AT_ONCE);
        Progress progress = terminal.progress("sending")) {
      INVALID_REQUESTS.forEach(invalid -> sendBad(invalid, workload.bad(invalid), sender, log));
      progress.setStep(events + " deliveries; what has no final answer is sent again");
      traffic.start();
      if (watch != null) {
        watch.killDuring(traffic, events);
      }
      traffic.awaitResponses(ANSWER_LIMIT);
      if (watch != null) {
        progress.setStep("all answered; the job recovers from the kill");
        watch.awaitRecovery();
      }
      return log.history();
    }
  }

  private static void sendBad(
      InvalidRequest invalid, ScheduledDelivery bad, Sender sender, HistoryLog log) {
    sender.deliver(bad.spec(), bad.request()).join();
    List<Attempt> attempts = log.history().attempts(bad.spec().identity());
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
  private AuditReport audit(Installation target, Instant since, Consumer<String> steps)
      throws InterruptedException {
    try (Progress progress = terminal.progress("auditing")) {
      progress.setStep("until what was sent is settled, then Kafka against ClickHouse");
      AuditReport report =
          new Audit(
                  target.connections(),
                  Optional.of(since.truncatedTo(ChronoUnit.SECONDS)),
                  AUDIT_LIMIT,
                  false,
                  steps)
              .run();
      AuditLog.add(target.writer(), report).ifPresent(terminal::log);
      return report;
    }
  }
}
