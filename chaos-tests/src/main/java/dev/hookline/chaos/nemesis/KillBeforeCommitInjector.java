package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.flink.FlinkClient.CompletedCheckpoint;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.testsupport.proxy.RequestHold;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Kills the active TaskManager after a checkpoint has completed, but before the sink has committed
 * it. The sink commits by inserting the checkpoint's events, so the proxy in front of ClickHouse
 * holds back those inserts until the kill.
 */
final class KillBeforeCommitInjector implements FaultInjector.OneShot {

  /**
   * The maximum age of a held insert that still counts as pending. The sink's client times out
   * after 20 s, so it may have abandoned an older request.
   */
  private static final Duration MAX_INSERT_AGE = Duration.ofSeconds(15);

  /** How long to wait for Flink to report a completed checkpoint, which normally takes 0.2 s. */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);

  private final ChaosStack stack;
  private RequestHold hold;
  private long checkpointBeforeHold;
  private ManagedService taskManager;
  private Instant killedAt;

  KillBeforeCommitInjector(ChaosStack stack) {
    this.stack = stack;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    ProcessSelector active = ProcessSelector.activeTaskManager(stack);
    active.select(); // without an active TaskManager there are no inserts
    Instant deadline = Instant.now().plus(Await.TIMEOUT);
    long checkpoint;
    while (true) {
      checkpoint = Await.value("an insert of a new checkpoint", this::holdInsert);
      // The other TaskManager may have taken over during the wait.
      taskManager = active.select();
      if (hold.waitingCount(MAX_INSERT_AGE) > 0
          || hold.isReleased()
          || Instant.now().isAfter(deadline)) {
        break;
      }
      hold.release(); // the job has restarted and abandoned the insert
    }
    long held = hold.waitingCount(MAX_INSERT_AGE);
    killedAt = Instant.now();
    KillInjector.kill(taskManager);
    if (held == 0 || hold.isReleased() || hold.waitingCount(Await.TIMEOUT) == 0) {
      throw new FaultHadNoEffectException("the proxy no longer held an insert at the kill");
    }
    return "%s was killed after checkpoint %d had completed, with %d inserts held"
        .formatted(taskManager.name(), checkpoint, held);
  }

  /**
   * Makes the proxy hold back the job's inserts of events. Returns the id of a checkpoint that has
   * completed since the hold began, or empty if there is none yet or no insert is held. A held
   * insert from an older checkpoint is released, because it would block all later checkpoints.
   */
  private Optional<Long> holdInsert() {
    if (hold == null || hold.isReleased()) {
      checkpointBeforeHold = latestCheckpoint().orElse(-1L);
      hold = stack.proxy("clickhouse").hold(EventRows.TABLE);
    }
    long held = hold.waitingCount(MAX_INSERT_AGE);
    if (held == 0) {
      return Optional.empty();
    }
    Optional<Long> checkpoint = latestCheckpoint().filter(id -> id > checkpointBeforeHold);
    if (checkpoint.isEmpty() && hold.waitingCount(REPORT_TIMEOUT) < held) {
      hold.release();
    }
    return checkpoint;
  }

  private Optional<Long> latestCheckpoint() {
    return stack.flink().latestCheckpoint().value().map(CompletedCheckpoint::id);
  }

  @Override
  public Optional<Instant> injectedAt() {
    return Optional.ofNullable(killedAt);
  }

  @Override
  public void heal() {
    if (hold != null) {
      hold.release();
    }
    KillInjector.restartIfDead(taskManager);
  }
}
