package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.progress.JobProgress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Each test is a timeline of the job's offsets and checkpoints, on a fake clock. */
class JobWaiterTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration PERIOD = Duration.ofSeconds(6);
  private static final OffsetRanges OFFSETS =
      new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, 100), 1, new OffsetRanges.Range(5, 5)));

  private final FakeSleeper time = new FakeSleeper();
  private final ScriptedJob job = new ScriptedJob();
  private final List<String> steps = new ArrayList<>();
  private final JobWaiter waiter =
      new JobWaiter(job, () -> job.counts.get(), time, PERIOD, steps::add);

  @Test
  void itIsSettledAfterOffsetsTwoCheckpointsOnePeriodAndTwoEqualCounts() throws Exception {
    job.offsetAt(0, 40).offsetAt(3, 100);
    job.checkpointsAt(0, 7).checkpointsAt(4, 8).checkpointsAt(6, 9);
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isTrue();
    assertThat(time.seconds()).as("the period runs from the first of the two").isBetween(10L, 13L);
    assertThat(steps).contains("waiting for the job to read Kafka: it is 60 records behind");
  }

  @Test
  void anEmptyPartitionNeedsNoCommit() throws Exception {
    job.offsetAt(0, 100);
    job.checkpointsAt(0, 1).checkpointsAt(1, 3);
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isTrue();
  }

  @Test
  void itIsNotSettledWhileTheSourceIsBehind() throws Exception {
    job.offsetAt(0, 99);
    job.checkpointsAt(0, 1).checkpointsAt(10, 50);
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isFalse();
    assertThat(waiter.reason()).contains("it is 1 record behind");
    assertThat(time.seconds()).isEqualTo(TIMEOUT.toSeconds());
  }

  @Test
  void aGroupThatNeverCommittedIsBehind() throws Exception {
    job.checkpointsAt(0, 1).checkpointsAt(10, 50);
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isFalse();
    assertThat(waiter.reason()).contains("it is 100 records behind");
  }

  @Test
  void oneFurtherCheckpointIsNotEnough() throws Exception {
    job.offsetAt(0, 100);
    job.checkpointsAt(0, 7).checkpointsAt(5, 8);
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isFalse();
    assertThat(waiter.reason()).contains("1 of 2 further checkpoints");
  }

  @Test
  void checkpointsBeforeTheSourceCaughtUpDoNotCount() throws Exception {
    job.offsetAt(0, 0).offsetAt(20, 100);
    job.checkpointsAt(0, 1).checkpointsAt(10, 9).checkpointsAt(30, 10);
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isFalse();
    assertThat(waiter.reason()).contains("1 of 2");
  }

  @Test
  void waitsForARestoredJobDespiteItsOldCommittedOffsets() throws Exception {
    job.offsetAt(0, 100).offsetAt(4, 40).offsetAt(30, 100);
    job.checkpointsAt(0, 1).checkpointsAt(4, 2).checkpointsAt(8, 3);
    job.checkpointsAt(35, 4).checkpointsAt(40, 5);
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isTrue();
    assertThat(time.seconds()).isBetween(40L, 50L);
  }

  @Test
  void rowsThatAreStillComingAreWaitedFor() throws Exception {
    job.offsetAt(0, 100);
    job.checkpointsAt(0, 1).checkpointsAt(1, 3);
    job.counts = () -> time.seconds() < 30 ? "rows " + time.seconds() : "rows 30";
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isTrue();
    assertThat(time.seconds()).isBetween(30L, 33L);
  }

  @Test
  void rowsThatKeepChangingAreNotSettled() throws Exception {
    job.offsetAt(0, 100);
    job.checkpointsAt(0, 1).checkpointsAt(1, 3);
    job.counts = () -> "rows " + time.nanoTime();
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isFalse();
    assertThat(waiter.reason()).contains("still changing");
  }

  /** A row that is lost must fail the audit, so it must not be waited for. */
  @Test
  void lostRowsDoNotDelaySettling() throws Exception {
    job.offsetAt(0, 100);
    job.checkpointsAt(0, 1).checkpointsAt(1, 3);
    job.counts = () -> "0 rows";
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isTrue();
  }

  @Test
  void aFailedRequestIsRetried() throws Exception {
    job.offsetAt(0, 100);
    job.checkpointsAt(0, 1).checkpointsAt(25, 3);
    job.downUntil = 20;
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isTrue();
    assertThat(time.seconds()).isGreaterThanOrEqualTo(20);
  }

  @Test
  void aPersistentErrorIsReported() throws Exception {
    job.downUntil = Long.MAX_VALUE;
    assertThat(waiter.await(OFFSETS, TIMEOUT)).isFalse();
    assertThat(waiter.reason()).contains("the fake is down");
  }

  /** Returns the values that were scripted for the current second. */
  private final class ScriptedJob implements JobProgress {
    private final TreeMap<Long, Long> offsets = new TreeMap<>();
    private final TreeMap<Long, Long> checkpoints = new TreeMap<>();
    private Supplier<String> counts = () -> "100 rows";
    private long downUntil;

    ScriptedJob offsetAt(long second, long offset) {
      offsets.put(second, offset);
      return this;
    }

    ScriptedJob checkpointsAt(long second, long completed) {
      checkpoints.put(second, completed);
      return this;
    }

    @Override
    public Map<Integer, Long> committedOffsets() throws IOException {
      failIfDown();
      Map<Integer, Long> committed = new HashMap<>();
      Map.Entry<Long, Long> now = offsets.floorEntry(time.seconds());
      if (now != null) {
        committed.put(0, now.getValue());
      }
      return committed;
    }

    @Override
    public long completedCheckpoints() throws IOException {
      failIfDown();
      return checkpoints.floorEntry(time.seconds()).getValue();
    }

    private void failIfDown() throws IOException {
      if (time.seconds() < downUntil) {
        throw new IOException("the fake is down");
      }
    }
  }
}
