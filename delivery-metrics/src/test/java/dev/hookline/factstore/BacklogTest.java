package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.factstore.Backlog.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BacklogTest {

  private static final Scope LARGE = new Scope("acme", "large");
  private static final Scope SMALL = new Scope("acme", "small");

  private static final Duration DAY = Duration.ofDays(1);

  private final AtomicLong nanos = new AtomicLong();
  private final Backlog backlog =
      new Backlog(
          task -> task.scope().equals(LARGE) ? Backlog.MAX_BATCH_OBJECTS + 1 : 1, DAY, nanos::get);

  @Test
  void aLargeScopeDelaysNoSmallScopeAndIsThrottled() {
    add(LARGE, 1);
    add(SMALL, 1);
    assertThat(take(false)).containsExactly(SMALL);
    assertThat(take(true)).containsExactly(LARGE);
    add(LARGE, 2);
    assertThat(take(true)).as("it is still running").isEmpty();
    backlog.done(LARGE, 100);
    nanos.set(99);
    assertThat(take(true)).isEmpty();
    nanos.set(100);
    assertThat(take(true)).containsExactly(LARGE);
  }

  @Test
  void regroupedScopesAreInOneBatch() {
    backlog.addAll(
        List.of(Task.whole(SMALL, at(1)), Task.whole(LARGE, at(1))), Set.of(SMALL, LARGE));

    assertThat(take(false)).isEmpty();
    assertThat(take(true)).containsExactlyInAnyOrder(SMALL, LARGE);
  }

  @Test
  void theProgressWaitsForTheOldestScope() {
    add(SMALL, 1);
    take(false);
    add(SMALL, 2);
    assertThat(backlog.currentAt(at(3))).isEqualTo(at(1));
    backlog.fail(SMALL);
    assertThat(backlog.currentAt(at(3))).isEqualTo(at(1));
    nanos.set(Backlog.RETRY_DELAY.toNanos());
    assertThat(take(true)).containsExactly(SMALL);
    backlog.done(SMALL, 0);
    assertThat(backlog.currentAt(at(3))).isEqualTo(at(3));
  }

  @Test
  void afterAnOutageTheBatchesOfFailedScopesDoubleAndHaveNoLargeScope() {
    failABatchOf(200);
    add(LARGE, 1);

    assertThat(take(false)).isEmpty();
    assertThat(Stream.generate(() -> take(true).size()).limit(9))
        .containsExactly(1, 2, 4, 8, 16, 32, 64, 73, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 100, 199})
  void aScopeThatAlwaysFailsKeepsNoOtherScopeWaiting(int position) {
    Scope broken = failABatchOf(200).get(position);
    int done = 0;

    for (int round = 0; round < 50; round++) {
      List<Scope> batch = take(true);
      if (batch.contains(broken)) {
        batch.forEach(backlog::fail);
      } else {
        batch.forEach(scope -> backlog.done(scope, 0));
        done += batch.size();
      }
      nanos.addAndGet(Backlog.RETRY_DELAY.toNanos());
    }

    assertThat(done).isEqualTo(199);
  }

  @Test
  void checksComeAfterADayOneAtATimeAndTakeTurnsWithLargeScopes() {
    List<Scope> updated =
        IntStream.range(0, 5_000).mapToObj(number -> new Scope("acme", "busy/" + number)).toList();
    updated.forEach(backlog::scheduleCheck);
    nanos.set(DAY.toNanos() - 1);
    updated.forEach(backlog::scheduleCheck);
    assertThat(Stream.generate(() -> take(true)).limit(2)).allMatch(List::isEmpty);
    nanos.set(DAY.toNanos());

    for (Scope scope : updated) {
      assertThat(take(false)).isEmpty();
      assertThat(take(true)).containsExactly(scope);
      assertThat(backlog.currentAt(at(3))).isEqualTo(at(3));
      backlog.done(scope, 0);
      add(LARGE, 1);
      assertThat(take(true)).containsExactly(LARGE);
      backlog.done(LARGE, 0);
    }
    assertThat(take(true)).isEmpty();
  }

  @Test
  void aCheckWaitsWhileItsScopeRuns() {
    add(SMALL, 1);
    take(false);
    backlog.scheduleCheck(SMALL);
    nanos.set(DAY.toNanos());
    assertThat(Stream.generate(() -> take(true)).limit(2)).allMatch(List::isEmpty);
    backlog.done(SMALL, 0);
    assertThat(take(true)).containsExactly(SMALL);
  }

  /** Queues scopes, fails their batch, and advances the clock past the retry delay. */
  private List<Scope> failABatchOf(int scopes) {
    IntStream.range(0, scopes).forEach(number -> add(new Scope("acme", "small/" + number), 1));
    List<Scope> batch = take(false);
    batch.forEach(backlog::fail);
    nanos.addAndGet(Backlog.RETRY_DELAY.toNanos());
    return batch;
  }

  private void add(Scope scope, long second) {
    backlog.add(Task.whole(scope, at(second)));
  }

  private List<Scope> take(boolean large) {
    return backlog.take(large).stream().map(Task::scope).toList();
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }
}
