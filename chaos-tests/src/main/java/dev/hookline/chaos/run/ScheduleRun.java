package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.Checkers;
import dev.hookline.chaos.checker.DrainedInTime;
import dev.hookline.chaos.checker.Measures;
import dev.hookline.chaos.checker.ObjectsAgree.Comparison;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.Tables;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.nemesis.Done;
import dev.hookline.chaos.nemesis.Nemesis;
import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.StackPlan;
import dev.hookline.chaos.tables.ObjectsReader;
import dev.hookline.chaos.tables.TablesReader;
import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.Sender;
import dev.hookline.simulator.traffic.Traffic;
import dev.hookline.standalone.servers.Service;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One schedule on a running stack: deliveries under faults, the wait until everything has settled,
 * and the checks of all that was ever sent to this stack. The checks run even if a step before them
 * fails.
 */
final class ScheduleRun {

  /** The minimum duration of the deliveries, which also continue until the last fault is over. */
  private static final Duration TRAFFIC = Duration.ofSeconds(30);

  private static final double PER_SECOND = 20;

  /** Several recoveries on a busy machine that also stops for half a minute at a time. */
  private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(5);

  private static final Duration DRAIN_LIMIT = Duration.ofMinutes(8);
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(5);
  private static final Duration POLL = Duration.ofMillis(100);

  /** Deliveries without a final answer: a minute of them, so that no fault stops the others. */
  private static final int MOST_OPEN = 2_000;

  private final Session session;
  private final ChaosStack stack;
  private final Consumer<String> progress;
  private final Nemesis nemesis;
  private final List<Done> done = new ArrayList<>();
  private final Map<String, Double> recoverySeconds = new TreeMap<>();
  private final Map<String, Integer> revived = new TreeMap<>();
  private final List<Violation> violations = new ArrayList<>();
  private final List<String> undecided = new ArrayList<>();
  private int atOnce;
  private long rows;

  ScheduleRun(Session session, Consumer<String> progress) {
    this.session = session;
    this.stack = session.stack();
    this.progress = progress;
    this.nemesis = new Nemesis(stack, session.log());
  }

  private interface Phase {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Runs it.
   *
   * @param rowsBefore how many events analysts read before
   */
  ScheduleResult run(Schedule schedule, long rowsBefore) throws InterruptedException {
    ChaosReport.Deliveries before = deliveries(session.log().history());
    attempt("the deliveries", () -> deliver(schedule));
    rows = rowsBefore;
    attempt("the start of a part", this::revive);
    attempt("the checks", this::check);
    done.stream()
        .filter(one -> !one.bit())
        .forEach(one -> undecided.add(one.fault() + " did not bite: " + one.evidence()));
    progress.accept("%d events, %d violations".formatted(rows, violations.size()));
    return new ScheduleResult(
        schedule.seed(),
        done,
        atOnce,
        recoverySeconds,
        revived,
        violations,
        undecided,
        deliveries(session.log().history()).plus(before, -1),
        rows - rowsBefore);
  }

  /** A failure leaves the schedule undecided. The checks are made nevertheless. */
  private void attempt(String what, Phase phase) throws InterruptedException {
    try {
      phase.run();
    } catch (IOException | RuntimeException e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      progress.accept(what + " failed: " + e);
      undecided.add(what + " failed: " + trace);
      if (Thread.interrupted()) {
        throw new InterruptedException(what);
      }
    }
  }

  private void deliver(Schedule schedule) throws InterruptedException {
    try (Traffic traffic =
        new Traffic(
            new Sender(stack.gatewayAddresses(), session.log()),
            new ChaosWorkload(schedule.seed(), Clock.systemUTC(), StackPlan::secret),
            Integer.MAX_VALUE,
            PER_SECOND,
            MOST_OPEN)) {
      Instant start = Instant.now();
      traffic.start();
      attempt("the faults", () -> strike(schedule.steps(), start));
      waitUntil(start.plus(TRAFFIC));
      traffic.stop();
      int givenUp = traffic.awaitAnswered(ANSWER_LIMIT);
      if (givenUp > 0) {
        progress.accept(givenUp + " deliveries were given up without a final answer");
      }
    }
  }

  private void strike(List<Step> steps, Instant start) throws InterruptedException {
    boolean recovered = true;
    for (Step step : steps) {
      waitUntil(start.plus(step.faults().get(0).after()));
      List<Done> healed = nemesis.run(step.faults());
      done.addAll(healed);
      atOnce += healed.size() > 1 ? healed.size() : 0;
      healed.forEach(this::tell);
      revive();
      boolean broke = healed.stream().anyMatch(one -> one.broken().isPresent());
      if (!step.withRecovery() && !broke) {
        recovered = false;
        continue;
      }
      Optional<Duration> time = awaitRecovery(healed);
      if (time.isPresent() && recovered && healed.size() == 1 && healed.get(0).bit()) {
        recoverySeconds.put(healed.get(0).fault().kind().label(), time.get().toMillis() / 1000.0);
      }
      recovered = time.isPresent();
      if (broke && !recovered) {
        throw new IllegalStateException("the job did not recover; later faults were skipped");
      }
    }
  }

  private void tell(Done one) {
    progress.accept(
        "%s %s in %.1f s: %s"
            .formatted(
                one.fault().kind().label(),
                one.bit() ? "bit and was healed" : "DID NOT BITE",
                one.lasted().toMillis() / 1000.0,
                one.evidence()));
  }

  /** Starts every process again that has ended by itself, as a service manager does. */
  private void revive() {
    for (Service service : stack.services()) {
      if (!service.isAlive()) {
        progress.accept(service.name() + " had ended by itself and is started again");
        revived.merge(service.name(), 1, Integer::sum);
        service.restart();
      }
    }
  }

  /** Waits for a checkpoint that was triggered after the fault that was over last. */
  private Optional<Duration> awaitRecovery(List<Done> healed) throws InterruptedException {
    Instant from =
        healed.stream().map(Done::recoveryFrom).max(Comparator.naturalOrder()).orElseThrow();
    Instant deadline = Instant.now().plus(RECOVERY_LIMIT);
    Optional<Duration> recovery = session.checkpoints().recovery(from);
    while (recovery.isEmpty() && Instant.now().isBefore(deadline)) {
      pause();
      recovery = session.checkpoints().recovery(from);
    }
    if (recovery.isEmpty()) {
      violations.add(
          new Violation(
              "RecoveredInTime",
              healed.stream()
                  .map(one -> one.fault().kind().label())
                  .collect(Collectors.joining(" with ")),
              "no checkpoint was completed within " + RECOVERY_LIMIT.toSeconds() + " s"));
    }
    return recovery;
  }

  private void check() throws IOException, InterruptedException {
    Instant start = Instant.now();
    new Settled(stack)
        .await(DRAIN_LIMIT)
        .ifPresent(
            why -> violations.add(new Violation("DrainedInTime", "drain", "not settled: " + why)));
    Duration drain = Duration.between(start, Instant.now());
    History history = session.log().history();
    violations.addAll(DrainedInTime.unanswered(history));
    Tables tables = new TablesReader(stack.sql(), TablesReader.MOST_ROWS).read();
    rows = tables.events().size();
    Measures measures = Sizes.measure(session, history.intents().size(), drain, DRAIN_LIMIT);
    List<Comparison> objects = ObjectsReader.read(stack.sql(), MigrationSettings.DEFAULT_DATABASE);
    progress.accept(
        "%d objects in %d tables compared"
            .formatted(objects.stream().mapToLong(Comparison::objects).sum(), objects.size()));
    violations.addAll(
        Checkers.check(Checkers.all(), new Observations(history, tables, measures, objects)));
    long difference = new BreakableView(stack.sql()).difference();
    if (difference != 0) {
      violations.add(
          new Violation(
              "ViewsAgree", BreakableView.TARGET, difference + " blocks differ from the table"));
    }
    revive();
  }

  private static ChaosReport.Deliveries deliveries(History history) {
    long acknowledged = history.acknowledged().size();
    return new ChaosReport.Deliveries(
        history.sent().size(),
        acknowledged,
        history.possible().size() - acknowledged,
        history.redelivered());
  }

  private static void waitUntil(Instant moment) throws InterruptedException {
    while (Instant.now().isBefore(moment)) {
      pause();
    }
  }

  private static void pause() throws InterruptedException {
    LockSupport.parkNanos(POLL.toNanos());
    if (Thread.interrupted()) {
      throw new InterruptedException("in a schedule");
    }
  }
}
