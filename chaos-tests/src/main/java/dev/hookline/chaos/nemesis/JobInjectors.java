package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.JobCluster;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkClient.Subtask;
import dev.hookline.clients.flink.SavepointOutcome;
import dev.hookline.clients.flink.SavepointOutcome.State;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.standalone.servers.ManagedService;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The injectors for operations that restart the whole job: downtime, a savepoint and rescaling.
 * Each verifies that the job kept its state.
 */
final class JobInjectors {

  private JobInjectors() {}

  /** Waits for a completed checkpoint, so that the job has state to restore after it is stopped. */
  private static void awaitRestorable(FlinkClient flink)
      throws FaultHadNoEffectException, InterruptedException {
    Await.reply("the job to run", flink::runningJob);
    Await.until(
        "a checkpoint to restore",
        () ->
            flink.latestCheckpoint().value().isPresent()
                || flink.restoredFrom().value().isPresent());
  }

  /** Returns the name of the checkpoint or savepoint from which the job was last restored. */
  private static String awaitRestore(FlinkClient flink)
      throws FaultHadNoEffectException, InterruptedException {
    return name(Await.reply("the job to restore a checkpoint", flink::restoredFrom));
  }

  /**
   * Returns the last path segment of a checkpoint's location. Whole locations cannot be compared,
   * because Flink writes both file:/ and file:///.
   */
  private static String name(String location) {
    return Path.of(location).getFileName().toString();
  }

  /** Stops all of Flink while deliveries continue. */
  static final class Down implements FaultInjector {

    private final ChaosStack stack;
    private long recordsAtStop;

    Down(ChaosStack stack) {
      this.stack = stack;
    }

    @Override
    public String inject() throws FaultHadNoEffectException, InterruptedException {
      awaitRestorable(stack.flink());
      stack.job().cluster().close();
      if (stack.job().cluster().members().stream().anyMatch(ManagedService::isAlive)) {
        throw new FaultHadNoEffectException("a Flink process is still running");
      }
      // A concurrent fault may have stopped the broker.
      recordsAtStop = Await.value("the end offsets", () -> Optional.of(recordCount()));
      return "all Flink processes have stopped";
    }

    private long recordCount() {
      try (WebhookLog log = stack.openLog()) {
        return log.now().size();
      }
    }

    @Override
    public String verifyBeforeHeal() throws FaultHadNoEffectException, InterruptedException {
      Await.until("a new record in Kafka", () -> recordCount() > recordsAtStop);
      return "deliveries continued meanwhile";
    }

    @Override
    public void heal() {
      stack.job().cluster().restart();
    }

    @Override
    public String verifyAfterHeal() throws FaultHadNoEffectException, InterruptedException {
      return "the job restored " + awaitRestore(stack.flink());
    }
  }

  /** Stops the job with a savepoint, and restarts it from there. */
  static final class Savepoint implements FaultInjector {

    /**
     * The number of attempts to take a savepoint, because a task may not be ready for one just
     * after a recovery.
     */
    private static final int MAX_ATTEMPTS = 3;

    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(4);

    private final ChaosStack stack;
    private String savepoint;
    private String restored;

    Savepoint(ChaosStack stack) {
      this.stack = stack;
    }

    @Override
    public String inject() throws FaultHadNoEffectException, InterruptedException {
      for (int attempt = 1; savepoint == null; attempt++) {
        Await.reply("the job to run", stack.flink()::runningJob);
        SavepointOutcome outcome = stack.job().cluster().stopWithSavepoint(STOP_TIMEOUT);
        if (outcome.state() == State.STOPPED) {
          savepoint = name(outcome.text());
        } else if (outcome.state() == State.UNKNOWN || attempt == MAX_ATTEMPTS) {
          // An unknown outcome is not retried, because the job may have stopped.
          throw new IllegalStateException("the job did not stop with a savepoint: " + outcome);
        }
      }
      return "the job stopped with " + savepoint;
    }

    @Override
    public void heal() throws InterruptedException {
      if (savepoint == null) {
        return;
      }
      stack.job().cluster().restart();
      try {
        // Read the location early: after a failover Flink reports a later checkpoint.
        restored = awaitRestore(stack.flink());
      } catch (FaultHadNoEffectException e) {
        // verifyAfterHeal waits again.
      }
      stack.awaitJob();
    }

    @Override
    public String verifyAfterHeal() throws FaultHadNoEffectException, InterruptedException {
      String actual = restored != null ? restored : awaitRestore(stack.flink());
      if (!actual.equals(savepoint)) {
        throw new FaultHadNoEffectException("the job restored " + actual + ", not " + savepoint);
      }
      return "the job restored " + actual;
    }
  }

  /** Restarts the job with a different parallelism, and scales it back to heal the fault. */
  static final class Rescale implements FaultInjector {

    private final ChaosStack stack;
    private final int parallelism;
    private boolean rescaled;

    Rescale(ChaosStack stack, int parallelism) {
      this.stack = stack;
      this.parallelism = parallelism;
    }

    @Override
    public String inject() throws FaultHadNoEffectException, InterruptedException {
      awaitRestorable(stack.flink());
      rescaled = true;
      stack.job().start(parallelism);
      Await.reply("the job to run again", stack.flink()::runningJob);
      String restored = awaitRestore(stack.flink());
      List<Subtask> tasks = Await.reply("the job's tasks", stack.flink()::tasks);
      int actual = tasks.stream().mapToInt(task -> task.subtask() + 1).max().orElse(0);
      if (actual != parallelism) {
        throw new FaultHadNoEffectException("parallelism is " + actual + ", not " + parallelism);
      }
      Await.reply("a checkpoint after rescaling", stack.flink()::latestCheckpoint);
      return "the job restored " + restored + " and checkpointed with parallelism " + parallelism;
    }

    @Override
    public void heal() {
      if (rescaled) {
        stack.job().start(JobCluster.PARALLELISM);
        stack.awaitJob();
      }
    }

    @Override
    public String verifyAfterHeal() throws FaultHadNoEffectException, InterruptedException {
      return "after scaling back it restored " + awaitRestore(stack.flink());
    }
  }
}
