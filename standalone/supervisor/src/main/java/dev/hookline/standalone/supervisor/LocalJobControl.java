package dev.hookline.standalone.supervisor;

import dev.hookline.cli.LocalInstallation.LocalProcess;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.maintenance.recovery.JobControl;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.PrivateFile;
import dev.hookline.standalone.servers.process.ProcessService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Stops and starts the job of the local stack from another process. While the file {@code
 * job-stopped} exists in the data directory, the supervisor keeps Flink's processes stopped.
 */
public final class LocalJobControl implements JobControl {
  /** The value that {@code state.json} shows for a process that the supervisor keeps stopped. */
  static final String STOPPED = "stopped";

  /**
   * The timeout of a stop. It is long, because the supervisor first finishes a restart in progress.
   */
  private static final Duration STOP_TIMEOUT = ProcessService.START_TIMEOUT.plusMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final StackDirectory home;

  public LocalJobControl(StackDirectory home) {
    this.home = home;
  }

  @Override
  public void stop() throws InterruptedException {
    PrivateFile.write(marker(), "'hookline recover' has stopped the job\n");
    long deadline = Sleeper.SYSTEM.nanoTime() + STOP_TIMEOUT.toNanos();
    if (!Sleeper.SYSTEM.pollUntil(deadline, POLL_INTERVAL, this::hasStopped)) {
      throw HooklineException.error(
          "the supervisor has not stopped the job within %d s: see %s"
              .formatted(STOP_TIMEOUT.toSeconds(), home.supervisorLog()));
    }
  }

  @Override
  public void startWithoutState() {
    // Rename first, which is atomic: the JobManager would not start with half-deleted checkpoints.
    Path discarded = checkpoints().resolveSibling("discarded");
    try {
      FileTree.delete(discarded);
      if (hasState()) {
        Files.move(checkpoints(), discarded);
      }
      FileTree.delete(discarded);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove " + checkpoints(), e);
    }
    release();
  }

  /**
   * Returns whether the job's checkpoint directory exists. The JobManager's start script creates
   * it, so it shows that the job has been started before.
   */
  boolean hasState() {
    return Files.exists(checkpoints());
  }

  /** Returns whether the checkpoints cannot be restored, because the data directory has moved. */
  boolean hasMovedState() {
    return MovedCheckpoints.areIn(checkpoints());
  }

  /** Whether the supervisor must keep the process of this name stopped. */
  boolean mustStayStopped(String process) {
    return isFlink(process) && Files.exists(marker());
  }

  /**
   * Deletes the {@code job-stopped} file, so that the supervisor may start the job again. Returns
   * whether the file existed.
   */
  boolean release() {
    try {
      return Files.deleteIfExists(marker());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove " + marker(), e);
    }
  }

  private boolean hasStopped() {
    List<LocalProcess> processes = home.state().map(StackState::processes).orElse(List.of());
    return !processes.isEmpty()
        && processes.stream()
            .allMatch(process -> !isFlink(process.name()) || process.state().equals(STOPPED));
  }

  static boolean isFlink(String process) {
    return process.startsWith("flink-");
  }

  private Path marker() {
    return home.directory().resolve("job-stopped");
  }

  private Path checkpoints() {
    return home.directory().resolve("flink/state/checkpoints");
  }
}
