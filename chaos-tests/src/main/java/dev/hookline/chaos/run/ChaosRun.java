package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.chaos.stack.SmallDisk;
import dev.hookline.chaos.stack.StackPlan;
import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Runs fault schedules one after the other, reusing the running stack. It starts a new stack after
 * 25 schedules, after a schedule that did not pass or that destroyed data, and when the next
 * schedule needs a different number of Kafka brokers.
 */
public final class ChaosRun {

  private static final int MAX_SCHEDULES_PER_STACK = 25;

  /** The number of failed or inconclusive schedules after which the run ends early. */
  private static final int MAX_FAILURES = 10;

  private final ChaosSettings settings;
  private final LongFunction<Schedule> schedules;
  private final Consumer<String> progress;
  private final ChaosReport report;
  private MonitoredStack stack;
  private StackPlan plan;
  private long firstSeed;
  private long rows;

  /** Creates a run. {@code schedules} generates a fault schedule from a random seed. */
  public ChaosRun(
      ChaosSettings settings, LongFunction<Schedule> schedules, Consumer<String> progress) {
    this.settings = settings;
    this.schedules = schedules;
    this.progress = progress;
    this.report = new ChaosReport(settings.seed(), settings.root());
  }

  /**
   * Runs the schedules, and stops the stack. The run ends early at its maximum duration, or once
   * {@link #MAX_FAILURES} schedules have not passed.
   *
   * @param onSchedule receives the report after each schedule, in case the run is aborted
   */
  public ChaosReport run(Consumer<ChaosReport> onSchedule) throws InterruptedException {
    Instant deadline = settings.maxDuration().map(Instant.now()::plus).orElse(Instant.MAX);
    boolean smallDisk = settings.kinds().contains(PipelineFault.FULL_DISK) && canMount();
    Set<FaultKind> skipped = smallDisk ? Set.of() : Set.of(PipelineFault.FULL_DISK);
    int failures = 0;
    try {
      for (int i = 0; i < settings.schedules() && Instant.now().isBefore(deadline); i++) {
        boolean passed = run(schedules.apply(settings.seed() + i).without(skipped), smallDisk);
        onSchedule.accept(report);
        if (!passed && ++failures == MAX_FAILURES) {
          return report;
        }
      }
      report.complete();
      return report;
    } finally {
      stopStack(/* keepFiles= */ false);
    }
  }

  private boolean run(Schedule schedule, boolean smallDisk) throws InterruptedException {
    long seed = schedule.seed();
    Consumer<String> log = line -> progress.accept("[seed " + seed + "] " + line);
    log.accept(schedule.faults().toString());
    if (stack != null
        && (seed - firstSeed >= MAX_SCHEDULES_PER_STACK || plan.brokers() != schedule.brokers())) {
      stopStack(/* keepFiles= */ false);
    }
    try {
      if (stack == null) {
        startStack(schedule, smallDisk && schedule.brokers() == 1, log);
      }
    } catch (RuntimeException e) {
      String reason = "the stack did not start: " + e.getMessage();
      log.accept(reason + "; its logs are in " + plan.directory());
      report.addInconclusive(seed, reason, settings.reproduceCommand(seed, 1));
      return false;
    }
    String reproduce = settings.reproduceCommand(firstSeed, seed - firstSeed + 1);
    ScheduleResult result = new ScheduleRun(stack, schedule, log).run(rows);
    rows += result.newRows;
    report.add(result, reproduce);
    if (!result.passed()) {
      new FailureDump(stack.processes(), plan.directory()).write(result, reproduce);
      stopStack(/* keepFiles= */ true);
      log.accept("details are in " + plan.directory() + "; reproduce: " + reproduce);
    } else if (schedule.faults().stream().anyMatch(fault -> fault.kind().losesData())) {
      // After a loss of data the checkers tolerate missing events. Later schedules must not.
      stopStack(/* keepFiles= */ false);
    }
    return result.passed();
  }

  private void startStack(Schedule schedule, boolean smallDisk, Consumer<String> log) {
    Path directory = settings.directory().resolve(Long.toString(schedule.seed()));
    plan =
        new StackPlan(
            settings.dist(),
            settings.root(),
            directory,
            schedule.brokers(),
            smallDisk,
            settings.hosts());
    delete(directory);
    stack = MonitoredStack.start(plan, log);
    firstSeed = schedule.seed();
    rows = 0;
  }

  private void stopStack(boolean keepFiles) {
    if (stack == null) {
      return;
    }
    try {
      stack.close();
      if (!keepFiles) {
        delete(plan.directory());
      }
    } catch (RuntimeException e) {
      progress.accept("the stack did not stop cleanly: " + e.getMessage());
    }
    stack = null;
  }

  private boolean canMount() {
    Path directory = settings.directory().resolve("disk");
    try {
      SmallDisk.mount(directory, 1).close();
      return true;
    } catch (IOException e) {
      report.skip(PipelineFault.FULL_DISK.label(), e.getMessage());
      return false;
    } finally {
      delete(directory);
    }
  }

  private static void delete(Path directory) {
    try {
      FileTree.delete(directory);
    } catch (IOException e) {
      throw HooklineException.error("cannot delete " + directory + ": " + e.getMessage(), e);
    }
  }
}
