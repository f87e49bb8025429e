package dev.hookline.audit;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.progress.JobProgress;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Waits until the job has finished processing the records of the cut. The steps:
 *
 * <ol>
 *   <li>The source's committed offsets are at or past the cut. A completed checkpoint holds them,
 *       so every record of the cut has been read.
 *   <li>Two further checkpoints are completed. The first one's barrier may already have been in
 *       flight. The second one's follows every record of the cut through every operator. A sink
 *       that writes before it acknowledges a checkpoint has written by then. A sink that writes
 *       after the checkpoint completes has written too, because its next barrier waits for the
 *       write.
 *   <li>One firing and flush period has passed since the first of the two. By then every hour that
 *       the cut changed was emitted and written.
 *   <li>Two counts in a row are equal: nothing is in flight.
 * </ol>
 *
 * <p>It does not wait for missing rows. A lost row must fail the audit, not delay it.
 */
public final class Settling {

  static final Duration POLL = Duration.ofMillis(250);

  /** Between two counts; longer than a poll, because one flush may be sent as two inserts. */
  static final Duration BETWEEN_COUNTS = Duration.ofSeconds(1);

  private static final int CHECKPOINTS = 2;

  private final JobProgress job;
  private final Sleeper sleeper;
  private final Duration firingAndFlush;
  private final Consumer<String> progress;
  private String reason = "not checked yet";

  /**
   * Prepares the wait.
   *
   * @param job the job's progress
   * @param sleeper the clock
   * @param firingAndFlush how long the job may keep an hour that has changed
   * @param progress receives what is being waited for
   */
  public Settling(
      JobProgress job, Sleeper sleeper, Duration firingAndFlush, Consumer<String> progress) {
    this.job = job;
    this.sleeper = sleeper;
    this.firingAndFlush = firingAndFlush;
    this.progress = progress;
  }

  /**
   * Waits.
   *
   * @param cut the offsets that must have been processed
   * @param bound the limit for all steps together
   * @return true when settled; else {@link #reason} says what was missing
   * @throws InterruptedException when the thread is interrupted
   */
  public boolean await(OffsetRanges cut, Duration bound) throws InterruptedException {
    long deadline = sleeper.nanoTime() + bound.toNanos();
    do {
      if (!sourceIsAt(cut, deadline) || !checkpointsAndPeriod(deadline) || !countsStand(deadline)) {
        return false;
      }
      // After a restore the group keeps its old offsets until the job's first checkpoint.
    } while (!sourceIsStillAt(cut));
    return true;
  }

  private boolean sourceIsStillAt(OffsetRanges cut) {
    try {
      return behind(cut).isEmpty();
    } catch (IOException | HooklineException e) {
      reason = e.getMessage();
      return false;
    }
  }

  /**
   * What was missing when {@link #await} gave up.
   *
   * @return a line for users
   */
  public String reason() {
    return reason;
  }

  private boolean sourceIsAt(OffsetRanges cut, long deadline) throws InterruptedException {
    progress.accept("waiting for the job to have read up to the cut");
    return until(deadline, POLL, () -> behind(cut).isEmpty());
  }

  private Map<Integer, String> behind(OffsetRanges cut) throws IOException {
    Map<Integer, Long> committed = job.committedOffsets();
    Map<Integer, String> behind = new TreeMap<>();
    cut.ranges()
        .forEach(
            (partition, span) -> {
              Long at = committed.get(partition);
              boolean empty = span.from() == span.to();
              if (at == null ? !empty : at < span.to()) {
                behind.put(partition, (at == null ? "nothing" : at) + " of " + span.to());
              }
            });
    reason = "the job's source has committed, by partition, " + behind;
    return behind;
  }

  private boolean checkpointsAndPeriod(long deadline) throws InterruptedException {
    progress.accept("waiting for two further checkpoints and a firing");
    CheckpointCount count = new CheckpointCount();
    return until(
        deadline,
        POLL,
        () -> {
          long now = sleeper.nanoTime();
          long further = count.add(job.completedCheckpoints(), now);
          reason = further + " of " + CHECKPOINTS + " further checkpoints were completed";
          if (further < CHECKPOINTS) {
            return false;
          }
          reason = "a firing and flush period of " + firingAndFlush + " had not passed";
          return now - count.firstAt >= firingAndFlush.toNanos();
        });
  }

  private boolean countsStand(long deadline) throws InterruptedException {
    progress.accept("waiting for two equal counts");
    String[] last = {null};
    return until(
        deadline,
        BETWEEN_COUNTS,
        () -> {
          String now = job.counts();
          boolean equal = now.equals(last[0]);
          reason = "the rows were still changing: " + last[0] + ", then " + now;
          last[0] = now;
          return equal;
        });
  }

  /**
   * Polls until the condition holds or the deadline passes. A failed request does not end the wait.
   */
  private boolean until(long deadline, Duration poll, Condition condition)
      throws InterruptedException {
    while (true) {
      try {
        if (condition.holds()) {
          return true;
        }
      } catch (IOException | HooklineException e) {
        reason = e.getMessage();
      }
      long left = deadline - sleeper.nanoTime();
      if (left <= 0) {
        return false;
      }
      sleeper.sleep(Duration.ofNanos(Math.min(left, poll.toNanos())));
    }
  }

  private interface Condition {
    boolean holds() throws IOException;
  }

  /** Counts the checkpoints completed since its first call, across restarts of the JobManager. */
  private static final class CheckpointCount {
    private long last = -1;
    private long further;
    private long firstAt;

    long add(long completed, long now) {
      if (last >= 0) {
        // a number that fell means a new JobManager, which counts from 0
        long more = completed < last ? completed : completed - last;
        firstAt = further == 0 && more > 0 ? now : firstAt;
        further += more;
      }
      last = completed;
      return further;
    }
  }
}
