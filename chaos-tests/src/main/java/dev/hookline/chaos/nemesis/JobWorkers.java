package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.JobCluster;
import dev.hookline.clients.flink.FlinkClient.Task;
import dev.hookline.clients.flink.SavepointOutcome;
import dev.hookline.clients.flink.SavepointOutcome.End;
import dev.hookline.standalone.servers.StandaloneException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Faults of the job as a whole, which people make on purpose. */
final class JobWorkers {

  private static final Duration JOB_LIMIT = Duration.ofMinutes(5);

  /** A job that was started begins with its state at once, before any task. */
  private static final Duration FIRST_LOOK = Duration.ofMinutes(2);

  /** After a recovery a task may not be ready for a savepoint yet. */
  private static final int MOST_STOPS = 3;

  private JobWorkers() {}

  /** A job that is stopped before its first checkpoint has nothing to begin with again. */
  private static void awaitStoppable(ChaosStack stack) throws DidNotBite, InterruptedException {
    Await.reply("the job to run", stack.flink()::runningJob);
    Await.until("a checkpoint to go on from", () -> Restore.isPossible(stack.flink()));
  }

  /** All of Flink is down while deliveries go on. */
  static final class Down implements Worker {
    private final ChaosStack stack;
    private long written;

    Down(ChaosStack stack) {
      this.stack = stack;
    }

    @Override
    public String strike() throws DidNotBite, InterruptedException {
      awaitStoppable(stack);
      stack.job().stop();
      if (stack.job().all().stream().anyMatch(one -> one.isAlive())) {
        throw new DidNotBite("a process of Flink is still there");
      }
      // A broker may be unavailable at the same time.
      written = Await.seen("the end of the log", () -> Optional.of(stack.log().written()));
      return "no process of Flink is there";
    }

    @Override
    public String beforeHealing() throws DidNotBite, InterruptedException {
      Await.until("a delivery meanwhile", () -> stack.log().written() > written);
      return "deliveries went on meanwhile";
    }

    @Override
    public void heal() {
      stack.job().startAgain();
    }

    @Override
    public String afterHealing() throws DidNotBite, InterruptedException {
      return new Restore(stack.flink()).fromAny(Await.LIMIT);
    }
  }

  /** The job stops with a savepoint and is restarted from it. */
  static final class Savepoint implements Worker {
    private final ChaosStack stack;
    private final Restore restore;
    private String place = "";

    Savepoint(ChaosStack stack) {
      this.stack = stack;
      this.restore = new Restore(stack.flink());
    }

    @Override
    public String strike() throws DidNotBite, InterruptedException {
      place =
          stopped(
              () -> stack.flink().runningJob().value().isPresent(),
              () -> stack.job().stopWithSavepoint());
      return "the job has stopped with " + Restore.name(place);
    }

    /** Tries again only where no savepoint was made: else the job may have stopped. */
    static String stopped(Await.Condition runs, Supplier<SavepointOutcome> stop)
        throws DidNotBite, InterruptedException {
      for (int stops = 1; ; stops++) {
        Await.until("the job to run", runs);
        SavepointOutcome outcome = stop.get();
        if (outcome.end() == End.STOPPED) {
          return outcome.text();
        }
        if (outcome.end() == End.UNKNOWN || stops == MOST_STOPS) {
          throw new StandaloneException("the job has not stopped with a savepoint: " + outcome);
        }
      }
    }

    @Override
    public void heal() throws InterruptedException {
      if (!place.isEmpty()) {
        stack.job().startAgain();
        restore.look(FIRST_LOOK);
        stack.awaitJob(JOB_LIMIT);
      }
    }

    @Override
    public String afterHealing() throws DidNotBite, InterruptedException {
      return restore.from(place, Await.LIMIT);
    }
  }

  /** The job runs with another parallelism for a while. */
  static final class Rescale implements Worker {
    private final ChaosStack stack;
    private final int parallelism;
    private boolean changed;

    Rescale(ChaosStack stack, int parallelism) {
      this.stack = stack;
      this.parallelism = parallelism;
    }

    @Override
    public String strike() throws DidNotBite, InterruptedException {
      awaitStoppable(stack);
      changed = true;
      stack.job().rescale(parallelism);
      Await.reply("the job to run again", stack.flink()::runningJob);
      String restored = new Restore(stack.flink()).fromAny(Await.LIMIT);
      List<Task> tasks = Await.reply("its tasks", stack.flink()::tasks);
      int most = tasks.stream().mapToInt(task -> task.subtask() + 1).max().orElse(0);
      if (most != parallelism) {
        throw new DidNotBite("the job runs " + most + " and not " + parallelism + " at a time");
      }
      Await.reply("a checkpoint with " + parallelism, stack.flink()::latestCheckpoint);
      return restored + " and has completed a checkpoint with " + parallelism + " of each task";
    }

    @Override
    public void heal() {
      if (changed) {
        stack.job().rescale(JobCluster.PARALLELISM);
        stack.awaitJob(JOB_LIMIT);
      }
    }

    @Override
    public String afterHealing() throws DidNotBite, InterruptedException {
      return "back again " + new Restore(stack.flink()).fromAny(Await.LIMIT);
    }
  }
}
