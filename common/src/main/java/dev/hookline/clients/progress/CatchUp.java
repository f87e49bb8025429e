package dev.hookline.clients.progress;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.kafka.OffsetRanges;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Tracks whether the Flink job has written all records up to the given Kafka offsets. Not
 * thread-safe. The job has caught up after two steps:
 *
 * <ol>
 *   <li>The source has committed the offsets, so a completed checkpoint contains the records.
 *   <li>Two more checkpoints have completed. One is not enough, because it may have started before
 *       step 1 ended. The barrier of the second follows the records through every operator, and the
 *       sink holds that barrier back until the rows of the previous checkpoint are written.
 * </ol>
 *
 * <p>It does not look for the rows in ClickHouse, because an audit would then wait for a lost row
 * instead of reporting it.
 */
public final class CatchUp {

  /** The interval at which a waiting caller should call {@link #poll}. */
  public static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  public static final int CHECKPOINTS = 2;

  private final JobProgress job;
  private final OffsetRanges offsets;
  private final Sleeper sleeper;

  private long lastCompleted = -1;
  private long checkpoints;
  private long firstCheckpointNanos;
  private String waitingFor = "the first check";
  private String detail = "";

  /** Starts to track the job's progress towards the ends of the given ranges. */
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

  /** Names the step that the last poll was waiting for, such as {@code the job to read Kafka}. */
  public String waitingFor() {
    return waitingFor;
  }

  /** Describes what the last poll was waiting for, with the job's lag or the error. */
  public String reason() {
    return "waiting for " + waitingFor + ": " + detail;
  }

  /**
   * Returns the time since {@link #poll} noticed the first of the two checkpoints that it waits
   * for. Call it only once the job has caught up.
   */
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
      // Restarts the count of checkpoints, because committed offsets can move backwards: after the
      // job is restored, the group keeps its earlier commits until the next checkpoint.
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
