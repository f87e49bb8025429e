package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BacklogTest {

  private static final Scope LARGE = new Scope("acme", "large");
  private static final Scope SMALL = new Scope("acme", "small");
  private static final long MANY = Backlog.MAX_BATCH_OBJECTS + 1;

  private final AtomicLong nanos = new AtomicLong();
  private final Backlog backlog = new Backlog(nanos::get);

  @Test
  void aLargeScopeDelaysNoSmallOneAndRests() {
    backlog.add(LARGE, MANY, at(1));
    backlog.add(SMALL, 1, at(1));
    assertThat(take(false)).containsExactly(SMALL);
    assertThat(take(true)).containsExactly(LARGE);
    backlog.add(LARGE, 1, at(2));
    assertThat(take(true)).as("it is still running").isEmpty();
    backlog.done(LARGE, MANY, 100);
    nanos.set(299);
    assertThat(take(true)).isEmpty();
    nanos.set(300);
    assertThat(take(true)).containsExactly(LARGE);
  }

  @Test
  void theProgressWaitsForTheOldestScope() {
    backlog.add(SMALL, 1, at(1));
    List<Scope> batch = take(false);
    backlog.add(SMALL, 1, at(2));
    assertThat(backlog.currentAt(at(3))).isEqualTo(at(1));
    backlog.retry(batch);
    assertThat(backlog.currentAt(at(3))).isEqualTo(at(1));
    nanos.set(Backlog.RETRY_DELAY.toNanos());
    assertThat(take(true)).containsExactly(SMALL);
    backlog.done(SMALL, 1, 1);
    assertThat(backlog.currentAt(at(3))).isEqualTo(at(3));
  }

  private List<Scope> take(boolean large) {
    return backlog.take(backlog.waiting(), large, false);
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }
}
