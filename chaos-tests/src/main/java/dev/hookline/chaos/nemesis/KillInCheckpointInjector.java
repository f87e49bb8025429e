package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.demo.CheckpointKill;
import dev.hookline.standalone.servers.ManagedService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Kills the active TaskManager while a checkpoint waits for the paused ClickHouse. If the
 * checkpoint completed just before the kill, the injector tries again, up to three kills in total.
 */
final class KillInCheckpointInjector implements FaultInjector.OneShot {

  private static final int MAX_KILLS = 3;

  /**
   * How long to wait for the checkpoint's outcome. Flink detects a lost TaskManager after 5 s, and
   * the rest is a margin.
   */
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(30);

  private static final String FAILED = "FAILED";
  private static final String COMPLETED = "COMPLETED";

  private final ChaosStack stack;
  private final List<CompletableFuture<Void>> restarts = new ArrayList<>();
  private CheckpointKill.PendingKill kill;

  /**
   * Flink's status of the checkpoint during which the TaskManager was killed. It is read right
   * after the kill, because Flink lists only the last ten checkpoints.
   */
  private String status;

  KillInCheckpointInjector(ChaosStack stack) {
    this.stack = stack;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    Await.reply("the job to run", stack.flink()::runningJob);
    CheckpointKill killer = new CheckpointKill(stack.flink(), stack.clickHouse(), this::kill);
    try {
      kill = killer.killDuringCheckpoint();
      for (int kills = 1; completedAnyway() && kills < MAX_KILLS; kills++) {
        // Before the recovery Flink may still report the old TaskManager.
        var unused = killer.recovered(kill);
        kill = killer.killDuringCheckpoint();
      }
    } catch (HooklineException e) {
      throw new FaultHadNoEffectException(e.getMessage());
    }
    return kill.taskManager() + " was killed during checkpoint " + kill.checkpoint();
  }

  /**
   * Kills a TaskManager and restarts it. The restart runs in the background, so that it does not
   * prolong ClickHouse's pause, which lasts until this method returns.
   */
  private void kill(String resourceId) {
    ManagedService taskManager = stack.job().cluster().taskManager(resourceId);
    taskManager.kill();
    restarts.add(CompletableFuture.runAsync(taskManager::restart));
  }

  private boolean completedAnyway() throws InterruptedException {
    try {
      status = awaitStatus(STATUS_TIMEOUT);
    } catch (FaultHadNoEffectException e) {
      status = null; // verifyAfterHeal waits again
    }
    return COMPLETED.equals(status);
  }

  private String awaitStatus(Duration timeout)
      throws FaultHadNoEffectException, InterruptedException {
    return Await.value(
        "the outcome of checkpoint " + kill.checkpoint(),
        timeout,
        () ->
            CheckpointKill.status(stack.flink(), kill.checkpoint())
                .value()
                .filter(Set.of(FAILED, COMPLETED)::contains));
  }

  @Override
  public Optional<Instant> injectedAt() {
    return Optional.ofNullable(kill).map(CheckpointKill.PendingKill::at);
  }

  @Override
  public void heal() {
    stack.clickHouse().resume();
    restarts.forEach(CompletableFuture::join); // a restart has its own timeout
  }

  @Override
  public String verifyAfterHeal() throws FaultHadNoEffectException, InterruptedException {
    if (!FAILED.equals(status != null ? status : awaitStatus(Await.TIMEOUT))) {
      throw new FaultHadNoEffectException("the checkpoint completed anyway");
    }
    return "the checkpoint failed";
  }
}
