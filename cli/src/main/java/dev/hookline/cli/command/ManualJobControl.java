package dev.hookline.cli.command;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.maintenance.recovery.JobControl;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Asks the operator to stop and start the Flink job by hand, and polls Flink's REST API until that
 * has happened. {@code hookline recover} uses it if it cannot control the job itself.
 */
final class ManualJobControl implements JobControl {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long the job must be inactive before it counts as stopped. A TaskManager may keep inserting
   * until Flink's heartbeat timeout expires, which is 50 s by default.
   */
  private static final Duration STOPPED_FOR = Duration.ofMinutes(1);

  private static final Set<String> ENDED = Set.of("FINISHED", "CANCELED", "FAILED");

  private final FlinkClient flink;
  private final boolean flinkIsDown;
  private final Duration timeout;
  private final Sleeper sleeper;
  private final Consumer<String> print;

  /**
   * Creates a job control that prints its instructions for the operator.
   *
   * @param flinkIsDown whether the operator has confirmed that Flink is down, and not just
   *     unreachable
   * @param timeout how long to wait for the stop, and again for the start
   * @param print receives the instructions
   */
  ManualJobControl(
      FlinkClient flink,
      boolean flinkIsDown,
      Duration timeout,
      Sleeper sleeper,
      Consumer<String> print) {
    this.flink = flink;
    this.flinkIsDown = flinkIsDown;
    this.timeout = timeout;
    this.sleeper = sleeper;
    this.print = print;
  }

  @Override
  public void stop() throws InterruptedException {
    requireKnownState();
    print.accept(
        "Stop the job now, and keep it stopped. docs/operate/recover.md has the commands for Docker"
            + " and Kubernetes. This command continues a minute later.");
    long[] lastSeen = {sleeper.nanoTime()};
    await(
        "stopped",
        timeout.plus(STOPPED_FOR),
        () -> {
          if (isActive()) {
            lastSeen[0] = sleeper.nanoTime();
          }
          return sleeper.nanoTime() - lastSeen[0] >= STOPPED_FOR.toNanos();
        });
  }

  @Override
  public void startWithoutState() throws InterruptedException {
    print.accept("Remove the job's checkpoints now, and start it without state.");
    await("started", timeout, () -> isActive() && hasCheckpointedWithoutState());
  }

  /**
   * Returns whether the restarted job has completed a checkpoint. Fails if the job was restored
   * from an old checkpoint, because a recovery needs it to start without state.
   */
  private boolean hasCheckpointedWithoutState() {
    Optional<FlinkClient.Checkpoints> checkpoints = flink.checkpoints().value();
    if (checkpoints.isEmpty()) {
      return false;
    }
    if (checkpoints.get().restored()) {
      throw HooklineException.error(
          "the job has restored a checkpoint, so it may skip missing events. Run 'hookline recover'"
              + " again, and remove the checkpoints before the start");
    }
    return checkpoints.get().completed() > 0;
  }

  /**
   * Fails if Flink's REST API does not report the job's status, unless the operator has passed
   * {@code --flink-is-down}. Without that confirmation, the address may be wrong and the job still
   * writing.
   */
  private void requireKnownState() {
    FlinkResult<FlinkClient.Job> job = flink.job();
    if (job.value().isEmpty() && !flinkIsDown) {
      throw HooklineException.error(
          job.reason()
              + ". The job may still be writing, so this run has changed no data. Check the address"
              + " 'flink' of the installation. If the JobManager is stopped or cannot start, add --flink-is-down");
    }
  }

  private boolean isActive() {
    return flink.job().value().filter(job -> !ENDED.contains(job.state())).isPresent();
  }

  private void await(String state, Duration limit, BooleanSupplier condition)
      throws InterruptedException {
    if (!sleeper.pollUntil(sleeper.nanoTime() + limit.toNanos(), POLL_INTERVAL, condition)) {
      throw HooklineException.error(
          "the job was not %s within %d s; run 'hookline recover' again"
              .formatted(state, limit.toSeconds()));
    }
  }
}
