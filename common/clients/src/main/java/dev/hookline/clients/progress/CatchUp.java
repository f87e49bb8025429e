package dev.hookline.clients.progress;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.kafka.OffsetRanges;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Decides whether the job has written the records up to some offsets. The audit, the import and the
 * alert rules use it. Not thread-safe.
 *
 * <ol>
 *   <li>The source has committed the offsets. So a completed checkpoint contains the records.
 *   <li>Two more checkpoints complete. The first barrier may have been in flight already. The
 *       second follows every record through every operator, and the sink holds it back until the
 *       rows of the previous checkpoint are written.
 * </ol>
 *
 * <p>It never looks at the rows: a lost row must fail the audit, not delay it.
 */
public final class CatchUp {

  /** How often {@link #await} polls. */
  public static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final int CHECKPOINTS = 2;

  private final JobProgress job;
  private final OffsetRanges offsets;
  private final Sleeper sleeper;

  private long lastCompleted = -1;
  private long checkpoints;
  private long firstCheckpointNanos;
  private String waitingFor = "the first check";
  private String detail = "";

  /** Follows the job up to the ends of these ranges. */
  public CatchUp(JobProgress job, OffsetRanges offsets, Sleeper sleeper) {
    this.job = job;
    this.offsets = offsets;
    this.sleeper = sleeper;
  }

  /** Checks once, and returns whether the job has caught up. A failed request means "not yet". */
  public boolean poll() {
    try {
      return hasRead() && hasCheckpointed();
    } catch (IOException | HooklineException e) {
      detail = e.getMessage();
      return false;
    }
  }

  /**
   * Polls until the job has caught up, and returns false after the timeout.
   *
   * @param progress receives the {@link #reason} after each poll
   */
  public boolean await(Duration timeout, Consumer<String> progress) throws InterruptedException {
    return sleeper.pollUntil(
        sleeper.nanoTime() + timeout.toNanos(),
        POLL_INTERVAL,
        () -> {
          boolean hasCaughtUp = poll();
          progress.accept(hasCaughtUp ? "the job has caught up" : reason());
          return hasCaughtUp;
        });
  }

  /** Names the step that the last poll was waiting for, such as {@code the job to read Kafka}. */
  public String waitingFor() {
    return waitingFor;
  }

  /** Describes that step with how far behind the job is, or with its error. */
  public String reason() {
    return "waiting for " + waitingFor + ": " + detail;
  }

  /** Returns the time since the first of the two checkpoints, once the job has caught up. */
  public Duration sinceFirstCheckpoint() {
    return Duration.ofNanos(sleeper.nanoTime() - firstCheckpointNanos);
  }

  private boolean hasRead() throws IOException {
    waitingFor = "the job to read Kafka";
    Map<Integer, Long> committed = job.committedOffsets();
    long behind = 0;
    for (Map.Entry<Integer, OffsetRanges.Range> partition : offsets.ranges().entrySet()) {
      OffsetRanges.Range range = partition.getValue();
      behind += Math.max(0, range.to() - committed.getOrDefault(partition.getKey(), range.from()));
    }
    if (behind > 0) {
      // Offsets can go back: after a restore, the group keeps its old ones until a checkpoint.
      lastCompleted = -1;
      checkpoints = 0;
      detail = "it is " + behind + (behind == 1 ? " record behind" : " records behind");
    }
    return behind == 0;
  }

  private boolean hasCheckpointed() throws IOException {
    waitingFor = "checkpoints of the job";
    long completed = job.completedCheckpoints();
    if (lastCompleted >= 0) {
      long added = completed - lastCompleted;
      if (checkpoints == 0 && added > 0) {
        firstCheckpointNanos = sleeper.nanoTime();
      }
      checkpoints += added;
    }
    lastCompleted = completed;
    detail = checkpoints + " of " + CHECKPOINTS + " further checkpoints have completed";
    return checkpoints >= CHECKPOINTS;
  }
}
