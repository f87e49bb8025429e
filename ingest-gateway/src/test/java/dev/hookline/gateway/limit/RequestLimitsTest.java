package dev.hookline.gateway.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.secrets.OrganisationConfig.RateLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RequestLimitsTest {

  private final List<String> evicted = new ArrayList<>();

  private Permit enter(InFlightLimiter requests, String name, long bytes) {
    Permit permit = requests.tryEnter().orElseThrow();
    permit.onEviction(() -> evicted.add(name));
    assertThat(permit.reserve(bytes)).isTrue();
    return permit;
  }

  @Test
  void reservesBytesUpToTheLimitAndReusesReleasedOnes() {
    InFlightLimiter requests = new InFlightLimiter(10, 100);
    Permit one = enter(requests, "one", 60);
    Permit two = enter(requests, "two", 40);
    assertThat(one.reserve(1)).as("an older request never evicts a newer one").isFalse();
    one.release(10);
    assertThat(requests.usedBytes()).isEqualTo(90);
    one.releaseAll();
    one.releaseAll();
    assertThat(requests.usedBytes()).isEqualTo(40);
    assertThat(one.reserve(1)).isFalse();
    two.releaseAll();
    assertThat(requests.usedBytes()).isZero();
  }

  @Test
  void evictsOnlyAsManyUnfinishedBodiesAsNeededOldestFirst() {
    InFlightLimiter requests = new InFlightLimiter(10, 100);
    enter(requests, "complete", 25).markBodyComplete();
    enter(requests, "empty", 0);
    Permit first = enter(requests, "first", 25);
    enter(requests, "second", 25);
    enter(requests, "third", 25);
    Permit newest = enter(requests, "newest", 0);

    assertThat(newest.reserve(76)).isFalse();
    assertThat(evicted).isEmpty();
    assertThat(newest.reserve(26)).isTrue();

    assertThat(evicted).containsExactly("first", "second");
    assertThat(requests.usedBytes()).isEqualTo(76);
    assertThat(first.markBodyComplete()).isFalse();
    first.exit();
    assertThat(requests.count()).isEqualTo(4);
  }

  /** Wrong signatures hold their complete bodies while they are verified. */
  @Test
  void completeLargeBodiesLeaveAnEighthToOrdinaryOnes() {
    int ordinary = InFlightLimiter.MAX_ORDINARY_BYTES;
    InFlightLimiter requests = new InFlightLimiter(10, 32L * ordinary);
    enter(requests, "large", 28L * ordinary).markBodyComplete();
    Permit next = enter(requests, "next", 0);
    assertThat(next.reserve(ordinary + 1L)).isFalse();
    assertThat(next.reserve(ordinary)).isTrue();
  }

  @Test
  void batchesNeitherEvictASmallBodyNorTakeItsMemory() {
    InFlightLimiter requests = new InFlightLimiter(10, 800);
    Permit single = enter(requests, "single", 10);
    Permit batch = enter(requests, "batch", 0);
    batch.markBodyComplete();

    assertThat(batch.reserve(691, /* isBatch= */ true)).isFalse();
    assertThat(batch.reserve(690, /* isBatch= */ true)).isTrue();
    assertThat(single.reserve(100)).isTrue();
  }

  @Test
  void aTokenBucketAllowsItsBurstThenItsRateAndReturnsTheWaitTime() {
    AtomicLong nanos = new AtomicLong();
    TokenBucket bucket = new TokenBucket(new RateLimit(2, 3), nanos::get);
    for (int i = 0; i < 3; i++) {
      assertThat(bucket.take()).isEmpty();
    }
    assertThat(bucket.take().orElseThrow())
        .isBetween(Duration.ofMillis(499), Duration.ofMillis(501));
    nanos.addAndGet(Duration.ofMillis(501).toNanos());
    assertThat(bucket.take()).isEmpty();
    assertThat(bucket.take()).isPresent();
    nanos.addAndGet(Duration.ofHours(1).toNanos());
    for (int i = 0; i < 3; i++) {
      assertThat(bucket.take()).isEmpty();
    }
    assertThat(bucket.take()).as("an idle bucket holds at most the burst").isPresent();
  }

  @Test
  void limitsAndDrainsInFlightRequests() {
    InFlightLimiter requests = new InFlightLimiter(1, 100);
    enter(requests, "unfinished", 1);
    Permit complete = enter(requests, "complete", 1);
    assertThat(complete.markBodyComplete()).isTrue();
    assertThat(requests.tryEnter()).isEmpty();
    assertThat(evicted).containsExactly("unfinished");
    assertThat(requests.drain(Duration.ofMillis(20))).isFalse();
    complete.exit();
    assertThat(requests.drain(Duration.ofMillis(20))).isTrue();
  }
}
