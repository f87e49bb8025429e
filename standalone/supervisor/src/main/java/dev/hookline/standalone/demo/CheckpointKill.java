package dev.hookline.standalone.demo;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.standalone.servers.ManagedService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Kills the active TaskManager while a checkpoint is in progress. It first pauses ClickHouse, so
 * that the sink cannot flush and the checkpoint cannot complete. Once Flink's REST API lists the
 * checkpoint, it sends SIGKILL to the TaskManager and resumes ClickHouse. The kill counts as
 * successful only if Flink then reports that checkpoint as failed.
 */
public final class CheckpointKill {

  private static final Duration MIN_BLOCKED = Duration.ofMillis(700);
  private static final int MAX_KILLS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final FlinkClient flink;
  private final ManagedService clickHouse;
  private final Consumer<String> killTaskManager;

  public CheckpointKill(
      FlinkClient flink, ManagedService clickHouse, Consumer<String> killTaskManager) {
    this.flink = flink;
    this.clickHouse = clickHouse;
    this.killTaskManager = killTaskManager;
  }

  /**
   * A kill that has been carried out, but whose effect on the checkpoint is not known yet. {@code
   * at} is the time just before the kill.
   */
  public record PendingKill(String taskManager, long checkpoint, Instant at) {}

  /**
   * The outcome of a kill.
   *
   * @param failed whether Flink lists the checkpoint as failed
   * @param recovery the time from the kill to the next completed checkpoint
   */
  public record Kill(boolean failed, Duration recovery) {}

  /**
   * Waits for a checkpoint in progress, kills the TaskManager, and waits for the next completed
   * checkpoint. If the checkpoint had ended just before the kill, it tries again, up to three
   * attempts in total.
   *
   * @return every kill that was made; only the last one can have made its checkpoint fail
   * @throws HooklineException if a wait times out
   */
  public List<Kill> run() {
    List<Kill> kills = new ArrayList<>();
    do {
      kills.add(killAndRecover());
    } while (!kills.get(kills.size() - 1).failed() && kills.size() < MAX_KILLS);
    return kills;
  }

  private Kill killAndRecover() {
    PendingKill kill = killDuringCheckpoint();
    Instant recovered = recovered(kill);
    return new Kill(
        status(flink, kill.checkpoint()).filter("FAILED"::equals).value().isPresent(),
        Duration.between(kill.at(), recovered));
  }

  /**
   * Waits for a checkpoint in progress and kills the TaskManager. The checkpoint may have ended
   * just before the kill; see {@link #status}.
   *
   * @throws HooklineException if a wait times out; then nothing was killed
   */
  public PendingKill killDuringCheckpoint() {
    await("the job to run", flink::runningJob);
    long lastCompleted = await("a completed checkpoint", flink::latestCheckpoint).id();
    // Found before ClickHouse is paused, so that nothing delays the kill once a checkpoint is in
    // progress.
    String taskManagerId = await("a TaskManager at work", flink::workingTaskManager);
    clickHouse.pause();
    try {
      long checkpoint = await("a checkpoint in progress", () -> inProgress(lastCompleted));
      Instant killed = Instant.now();
      killTaskManager.accept(taskManagerId);
      return new PendingKill(taskManagerId, checkpoint, killed);
    } finally {
      clickHouse.resume();
    }
  }

  /** Waits for a checkpoint that was triggered after the kill, and returns its completion time. */
  public Instant recovered(PendingKill kill) {
    return await(
            "the next completed checkpoint",
            () -> flink.latestCheckpoint().filter(done -> done.triggeredAt().isAfter(kill.at())))
        .completedAt();
  }

  /**
   * Returns the id of a checkpoint newer than {@code after} that the paused ClickHouse is blocking,
   * if there is one. A checkpoint counts as blocked if it is still in progress 700 ms after it was
   * seen.
   */
  private FlinkResult<Long> inProgress(long after) {
    FlinkResult<FlinkClient.Checkpoints> checkpoints = flink.checkpoints();
    Map<Long, String> statuses =
        checkpoints.value().map(FlinkClient.Checkpoints::statuses).orElse(Map.of());
    for (Map.Entry<Long, String> checkpoint : statuses.entrySet()) {
      if (checkpoint.getKey() > after && checkpoint.getValue().equals("IN_PROGRESS")) {
        LockSupport.parkNanos(MIN_BLOCKED.toNanos());
        return status(flink, checkpoint.getKey()).value().filter("IN_PROGRESS"::equals).isPresent()
            ? FlinkResult.of(checkpoint.getKey())
            : FlinkResult.none("checkpoint " + checkpoint.getKey() + " has ended");
      }
    }
    return FlinkResult.none("no checkpoint is in progress. " + checkpoints.reason());
  }

  /**
   * Returns a checkpoint's status, such as {@code FAILED}. The result has no value for an old
   * checkpoint, because Flink lists only the last ten.
   */
  public static FlinkResult<String> status(FlinkClient flink, long checkpoint) {
    FlinkResult<FlinkClient.Checkpoints> checkpoints = flink.checkpoints();
    return checkpoints
        .value()
        .map(history -> history.statuses().get(checkpoint))
        .map(FlinkResult::of)
        .orElseGet(
            () ->
                FlinkResult.none(
                    "checkpoint " + checkpoint + " is unknown. " + checkpoints.reason()));
  }

  private static <T> T await(String what, Supplier<FlinkResult<T>> query) {
    FlinkResult<T> result = FlinkResult.await(TIMEOUT, query);
    return result
        .value()
        .orElseThrow(
            () ->
                HooklineException.error(
                    "timed out after %d s waiting for %s: %s"
                        .formatted(TIMEOUT.toSeconds(), what, result.reason())));
  }
}
