package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.factstore.Backlog.Task;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BacklogTest {

  private static final Scope LARGE = new Scope("acme", "large");
  private static final Scope SMALL = new Scope("acme", "small");

  private final AtomicLong nanos = new AtomicLong();
  private final Backlog backlog =
      new Backlog(
          task -> task.scope().equals(LARGE) ? Backlog.MAX_BATCH_OBJECTS + 1 : 1, nanos::get);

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
    backlog.retry(SMALL, Backlog.RETRY_DELAY);
    assertThat(backlog.currentAt(at(3))).isEqualTo(at(1));
    nanos.set(Backlog.RETRY_DELAY.toNanos());
    assertThat(take(true)).containsExactly(SMALL);
    backlog.done(SMALL, 0);
    assertThat(backlog.currentAt(at(3))).isEqualTo(at(3));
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
