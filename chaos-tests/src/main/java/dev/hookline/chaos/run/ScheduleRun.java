package dev.hookline.chaos.run;

import dev.hookline.audit.ObjectComparison;
import dev.hookline.audit.ObjectFindings;
import dev.hookline.chaos.checker.Checkers;
import dev.hookline.chaos.checker.DataLoss;
import dev.hookline.chaos.checker.DrainedInTime;
import dev.hookline.chaos.checker.LiveObservations;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.StatusSample;
import dev.hookline.chaos.checker.TableContents;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.checker.WrongClock;
import dev.hookline.chaos.nemesis.FaultResult;
import dev.hookline.chaos.nemesis.Nemesis;
import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.StackPlan;
import dev.hookline.chaos.stack.Wait;
import dev.hookline.chaos.tables.TablesReader;
import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.traffic.HistoryLog;
import dev.hookline.standalone.traffic.Sender;
import dev.hookline.standalone.traffic.SenderHistory;
import dev.hookline.standalone.traffic.Traffic;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs one schedule: sends deliveries under faults, waits for the job to catch up, and checks
 * everything that this stack has ever received. The checks run even if an earlier phase fails.
 */
final class ScheduleRun {

  /**
   * The maximum number of deliveries in flight. It is enough for more than a minute of traffic, so
   * that the senders keep sending during a fault.
   */
  private static final int MAX_PENDING_DELIVERIES = 2_000;

  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(8);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(5);

  private final MonitoredStack monitored;
  private final ChaosStack stack;
  private final HistoryLog log;

  private final Schedule schedule;
  private final Consumer<String> progress;
  private final ScheduleResult result;
  private final List<DataLoss> losses = new CopyOnWriteArrayList<>();

  private interface Phase {
    void run() throws IOException, InterruptedException;
  }

  ScheduleRun(MonitoredStack monitored, Schedule schedule, Consumer<String> progress) {
    this.monitored = monitored;
    this.stack = monitored.processes();
    this.log = monitored.history();

    this.schedule = schedule;
    this.progress = progress;
    this.result = new ScheduleResult(schedule.seed());
  }

  ScheduleResult run(long earlierRows) throws InterruptedException {
    var earlierDeliveries = DeliveryCounts.of(log.history());
    try (StatusMonitor status = new StatusMonitor(stack, log, progress)) {
      attempt("sending deliveries", this::deliver);
      attempt("restarting a process", this::restartDeadProcesses);
      attempt("checking", () -> check(earlierRows));
      attempt("checking the status", () -> checkStatus(status.samples()));
    }
    result.deliveries = DeliveryCounts.of(log.history()).minus(earlierDeliveries);
    progress.accept(
        "%d events, %d violations"
            .formatted(earlierRows + result.newRows, result.violations.size()));
    return result;
  }

  /** Runs a phase. An exception makes the schedule inconclusive. */
  private void attempt(String description, Phase phase) throws InterruptedException {
    try {
      phase.run();
    } catch (IOException | RuntimeException e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      progress.accept(description + " failed: " + e);
      result.inconclusive.add(description + " failed: " + trace);
      if (Thread.interrupted()) {
        throw new InterruptedException(description);
      }
    }
  }

  private void deliver() throws InterruptedException {
    try (RowFlowMonitor rows = new RowFlowMonitor(stack);
        Traffic traffic =
            new Traffic(
                new Sender(stack.gatewayAddresses(), log).rotatingOver(stack::isInRotation),
                new ChaosWorkload(schedule.seed(), Clock.systemUTC(), StackPlan::secret),
                Integer.MAX_VALUE,
                schedule.deliveriesPerSecond(),
                MAX_PENDING_DELIVERIES)) {
      Instant start = Instant.now();
      traffic.start();
      attempt("injecting faults", () -> injectFaults(start, rows));
      sleepUntil(start.plus(schedule.minTraffic()));
      traffic.stop();
      int abandoned =
          new Wait("a final response to each delivery", RESPONSE_TIMEOUT)
              .during(() -> traffic.awaitResponses(RESPONSE_TIMEOUT));
      if (abandoned > 0) {
        progress.accept(abandoned + " deliveries got no final response");
      }
    }
  }

  private void injectFaults(Instant start, RowFlowMonitor rows) throws InterruptedException {
    Nemesis nemesis = new Nemesis(stack, log, losses::add);
    boolean recovered = true;
    for (ScheduleStep step : schedule.steps()) {
      sleepUntil(start.plus(step.faults().get(0).delay()));
      List<FaultResult> faults = nemesis.run(step.faults());
      faults.forEach(this::record);
      result.concurrentFaults += faults.size() > 1 ? faults.size() : 0;
      restartDeadProcesses();
      boolean injectorFailed = faults.stream().anyMatch(FaultResult::injectorFailed);
      if (!step.awaitRecovery() && !injectorFailed) {
        recovered = false;
        continue;
      }
      Optional<Duration> recoveryTime = awaitRecovery(faults);
      FaultResult first = faults.get(0);
      if (recoveryTime.isPresent() && recovered && faults.size() == 1 && first.tookEffect()) {
        result.recoverySeconds.put(
            first.fault().kind().label(), recoveryTime.get().toMillis() / 1000.0);
      }
      if (stack.hasHosts() && recoveryTime.isPresent() && recovered) {
        measureRowFlow(faults, rows);
      }
      recovered = recoveryTime.isPresent();
      if (injectorFailed && !recovered) {
        throw new IllegalStateException("the job did not recover; later faults were skipped");
      }
    }
  }

  private void record(FaultResult fault) {
    result.faults.add(fault);
    if (!fault.tookEffect()) {
      result.inconclusive.add(fault.fault() + " had no effect: " + fault.evidence());
    }
    progress.accept(
        "%s %s (%.1f s): %s"
            .formatted(
                fault.fault().kind().label(),
                fault.tookEffect() ? "took effect" : "HAD NO EFFECT",
                Duration.between(fault.startedAt(), fault.healedAt()).toMillis() / 1000.0,
                fault.evidence()));
  }

  /** Restarts each process that has exited, as a service manager does in production. */
  private void restartDeadProcesses() {
    for (ManagedService service : stack.services()) {
      if (!service.isAlive()) {
        progress.accept(service.name() + " exited unexpectedly; restarting it");
        result.restarted.add(service.name());
        service.restart();
      }
    }
  }

  /**
   * Waits for a checkpoint that was triggered after the faults, and returns the time that the
   * recovery took. On a timeout, records a violation and returns empty.
   */
  private Optional<Duration> awaitRecovery(List<FaultResult> faults) {
    Instant start = Collections.max(faults.stream().map(FaultResult::recoveryStart).toList());
    Wait wait = new Wait("a checkpoint that began after " + start, RECOVERY_TIMEOUT);
    try {
      return Optional.of(
          wait.untilPresent(
              () -> {
                wait.saw(monitored.checkpoints().describeLatest());
                return monitored.checkpoints().recoveryTime(start);
              }));
    } catch (Wait.TimedOutException e) {
      List<String> kinds = faults.stream().map(fault -> fault.fault().kind().label()).toList();
      result.violations.add(
          new Violation("RecoveredInTime", String.join(" with ", kinds), e.getMessage()));
      return Optional.empty();
    }
  }

  /**
   * Measures how long after the faults ClickHouse gets new rows again, and records a violation on a
   * timeout. If the job should recover from a long fault without healing, rows must arrive before
   * that fault is healed.
   */
  private void measureRowFlow(List<FaultResult> faults, RowFlowMonitor rows) {
    String kinds =
        String.join(" with ", faults.stream().map(fault -> fault.fault().kind().label()).toList());
    FaultResult last = Collections.max(faults, Comparator.comparing(FaultResult::recoveryStart));
    Duration time;
    try {
      time = rows.awaitFlow(last.recoveryStart(), RECOVERY_TIMEOUT);
    } catch (Wait.TimedOutException e) {
      result.violations.add(new Violation("RecoveredInTime", kinds, e.getMessage()));
      return;
    }
    boolean fromInjection = last.recoveryStart().isBefore(last.healedAt());
    String text =
        "rows flowed again %d s after the %s"
            .formatted(time.toSeconds(), fromInjection ? "injection" : "healing");
    progress.accept(kinds + ": " + text);
    if (faults.size() == 1 && last.tookEffect()) {
      result.rowsFlowSeconds.put(kinds, time.toMillis() / 1000.0);
      if (fromInjection
          && last.fault().kind().isLong()
          && time.compareTo(last.fault().duration()) > 0) {
        result.violations.add(
            new Violation("RecoveredInTime", kinds, "only when it was healed, " + text));
      }
    }
  }

  private void check(long earlierRows) throws IOException, InterruptedException {
    List<Violation> violations = result.violations;
    Instant start = Instant.now();
    awaitDrain()
        .ifPresent(reason -> violations.add(new Violation(DrainedInTime.NAME, "drain", reason)));
    awaitDeletions();

    SenderHistory history = log.history();
    violations.addAll(DrainedInTime.neverAccepted(history));
    TableContents tables = new TablesReader(stack.sql()).read();
    result.newRows = tables.events().size() - earlierRows;
    violations.addAll(StateBounded.check(monitored, history.specs().size()));
    List<ObjectFindings> objects = ObjectComparison.ofIdleJob(stack.sql());
    long objectCount = objects.stream().mapToLong(ObjectFindings::objects).sum();
    progress.accept("compared %d objects in %d tables".formatted(objectCount, objects.size()));
    for (WrongClock clock : stack.wrongClocks()) {
      history = clock.addShiftedAttempts(history);
    }
    Observations observed = new Observations(history, tables, objects, List.of());
    for (DataLoss loss : losses) {
      observed = observed.after(loss);
      loss.auditFindings()
          .forEach(text -> violations.add(new Violation("RecoveryAudited", "audit", text)));
    }
    observed = observed.without(stack.deletedEvents());
    violations.addAll(Checkers.check(observed));
    violations.addAll(FactsAgree.check(stack.sql(), DRAIN_TIMEOUT, progress));
    violations.addAll(
        TypedRowsAgree.check(stack.connections().clickHouse(), observed, DRAIN_TIMEOUT));
    if (!losses.isEmpty()) {
      awaitWorkersAudit(start);
    }
    List<String> withDeletedEvents =
        tables.ledger().stream()
            .filter(row -> stack.deletedEvents().contains(row.identity()))
            .map(TableContents.LedgerRow::ingestBlock)
            .toList();
    long differingBlocks = new BreakableView(stack.sql()).differingBlocks(withDeletedEvents);
    if (differingBlocks != 0) {
      violations.add(
          new Violation(
              "ViewsAgree",
              BreakableView.TARGET,
              differingBlocks + " blocks differ from the table"));
    }
    restartDeadProcesses();
  }

  /** Waits for the worker to complete a killed deletion, and records a violation on a timeout. */
  private void awaitDeletions() {
    Sql stored = Sql.of("SELECT concat(org, ':', source, ':', event_id) FROM normalized_events");
    try {
      new Wait("the deleted events to go", RECOVERY_TIMEOUT)
          .pollingEvery(Duration.ofSeconds(1))
          .until(
              () ->
                  stack.sql().strings(stored).stream()
                      .filter(stack.deletedEvents()::contains)
                      .count(),
              left -> left == 0);
    } catch (Wait.TimedOutException e) {
      result.violations.add(new Violation(DrainedInTime.NAME, "deletion", e.getMessage()));
    }
  }

  private void checkStatus(List<StatusSample> samples) {
    SenderHistory history = Observations.without(log.history(), stack.deletedEvents());
    LiveObservations observed = new LiveObservations(history, samples);
    for (DataLoss loss : losses) {
      observed = observed.after(loss);
    }
    result.violations.addAll(observed.check());
    result.status = StatusCounts.of(observed);
    if (result.status.unknown() == result.status.samples()) {
      result.inconclusive.add("the status could never be read; see the console's log");
    }
  }

  /**
   * Waits until the worker's continuous audit confirms that the data is complete up to the given
   * time, and records a violation on a timeout.
   */
  private void awaitWorkersAudit(Instant until) {
    String sql =
        "SELECT ifNull(toUnixTimestamp64Milli(max(complete_until)), 0) FROM v_audits WHERE continuous";
    try {
      new Wait("the worker's audit to be complete until " + until, DRAIN_TIMEOUT)
          .pollingEvery(Duration.ofSeconds(1))
          .until(
              () -> Instant.ofEpochMilli(Long.parseLong(stack.sql().text(sql, "TSV").strip())),
              complete -> complete.toEpochMilli() >= until.toEpochMilli());
      progress.accept("the worker's audit passed");
    } catch (Wait.TimedOutException e) {
      result.violations.add(new Violation("RecoveryAudited", "worker", e.getMessage()));
    }
  }

  private static void sleepUntil(Instant time) throws InterruptedException {
    Duration left = Duration.between(Instant.now(), time);
    new Wait("the next step of the schedule", left)
        .during(
            () -> {
              TimeUnit.MILLISECONDS.sleep(left.toMillis());
              return time;
            });
  }

  /**
   * Waits until the job has written all of Kafka's records to ClickHouse. Returns empty on success,
   * or a description of what was still missing at the timeout.
   */
  private Optional<String> awaitDrain() throws InterruptedException {
    Wait wait = new Wait("the job to write all records", DRAIN_TIMEOUT);
    try (WebhookLog topic = stack.openLog()) {
      JobProgress job = JobProgress.of(topic, stack.flink());
      CatchUp catchUp = CatchUp.withWindows(job, topic.now(), Sleeper.SYSTEM);
      return wait.during(() -> catchUp.await(DRAIN_TIMEOUT, wait::saw));
    }
  }
}
