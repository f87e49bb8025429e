package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.stack.SmallDisk;
import dev.hookline.chaos.stack.StackPlan;
import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Runs schedules one after the other. A stack serves many of them. It is replaced when a schedule
 * has shown something on it, when the next one needs other brokers, and after {@value
 * #MOST_ON_ONE_STACK}, since its history grows.
 */
public final class ChaosRun {

  private static final int MOST_ON_ONE_STACK = 25;

  /** A run that fails all the time shows nothing new. */
  private static final int MOST_SPOILED = 10;

  private final ChaosSettings settings;
  private final LongFunction<Schedule> schedules;
  private final Consumer<String> progress;
  private final ChaosReport report;
  private final Set<FaultKind> impossible = EnumSet.noneOf(FaultKind.class);
  private Session session;
  private StackPlan plan;
  private long firstSeed;
  private long rows;

  /**
   * Starts nothing yet.
   *
   * @param settings what to do
   * @param schedules the schedule of a seed
   * @param progress gets a line for each thing that happens
   */
  public ChaosRun(
      ChaosSettings settings, LongFunction<Schedule> schedules, Consumer<String> progress) {
    this.settings = settings;
    this.schedules = schedules;
    this.progress = progress;
    this.report = new ChaosReport(settings.seed(), settings.root());
  }

  /**
   * Runs.
   *
   * @param soFar gets the report after each schedule, so that a run that is broken off has one
   * @return the report of all schedules
   * @throws InterruptedException when the thread is interrupted; everything is stopped then
   */
  public ChaosReport run(Consumer<ChaosReport> soFar) throws InterruptedException {
    long start = System.nanoTime();
    int spoiled = 0;
    findImpossibleKinds();
    try {
      for (long seed = settings.seed();
          seed < settings.seed() + settings.schedules() && spoiled < MOST_SPOILED;
          seed++) {
        if (settings.time().isPresent()
            && System.nanoTime() - start > settings.time().get().toNanos()) {
          break;
        }
        spoiled += runOne(schedules.apply(seed).without(impossible)) ? 0 : 1;
        soFar.accept(report);
      }
      if (spoiled < MOST_SPOILED) {
        report.complete();
      }
      return report;
    } finally {
      leave(true);
    }
  }

  /** Runs one schedule; false when it has shown something. */
  private boolean runOne(Schedule schedule) throws InterruptedException {
    long seed = schedule.seed();
    Consumer<String> say = line -> progress.accept("[seed " + seed + "] " + line);
    say.accept(schedule.steps().stream().flatMap(step -> step.faults().stream()).toList() + "");
    if (session != null
        && (seed - firstSeed >= MOST_ON_ONE_STACK || plan.brokers() != schedule.brokers())) {
      leave(true);
    }
    try {
      if (session == null) {
        open(schedule, say);
      }
    } catch (RuntimeException e) {
      say.accept(
          "the stack did not start: " + e.getMessage() + "; its logs are in " + plan.folder());
      report.addUndecided(
          seed, "the stack did not start: " + e.getMessage(), settings.reproduce(seed, 1));
      return false;
    }
    String reproduce = settings.reproduce(firstSeed, seed - firstSeed + 1);
    ScheduleResult result = new ScheduleRun(session, say).run(schedule, rows);
    rows += result.rows();
    report.add(result, reproduce);
    if (result.isSpoiled()) {
      Path folder = plan.folder();
      new Evidence(session, folder).write(result, reproduce);
      leave(false);
      say.accept("kept in " + folder + "; again with: " + reproduce);
    }
    return !result.isSpoiled();
  }

  private void open(Schedule schedule, Consumer<String> say) {
    plan =
        new StackPlan(
            settings.dist(),
            settings.root(),
            settings.folder().resolve(Long.toString(schedule.seed())),
            schedule.brokers(),
            schedule.brokers() == 1
                && settings.kinds().contains(FaultKind.FULL_DISK)
                && !impossible.contains(FaultKind.FULL_DISK));
    delete(plan.folder());
    session = Session.open(plan, say);
    firstSeed = schedule.seed();
    rows = 0;
  }

  /** Stops the stack. Its folder stays when it is evidence. */
  private void leave(boolean deleteFolder) {
    if (session == null) {
      return;
    }
    Session leaving = session;
    session = null;
    try {
      leaving.close();
      if (deleteFolder) {
        delete(plan.folder());
      }
    } catch (RuntimeException e) {
      progress.accept("the stack was not stopped in order: " + e.getMessage());
    }
  }

  private void findImpossibleKinds() {
    if (!settings.kinds().contains(FaultKind.FULL_DISK)) {
      return;
    }
    Path folder = settings.folder().resolve("disk");
    try (SmallDisk disk = SmallDisk.mount(folder, 1)) {
      progress.accept("full-disk is possible, with " + disk.free() + " bytes in a test");
    } catch (IOException e) {
      impossible.add(FaultKind.FULL_DISK);
      report.skip(FaultKind.FULL_DISK.label(), e.getMessage());
    }
    delete(folder);
  }

  private static void delete(Path folder) {
    try {
      FileTree.delete(folder);
    } catch (IOException e) {
      throw HooklineException.error("cannot delete " + folder + ": " + e.getMessage(), e);
    }
  }
}
