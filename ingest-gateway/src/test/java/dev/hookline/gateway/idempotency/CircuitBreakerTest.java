package dev.hookline.gateway.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {

  private final AtomicLong nanos = new AtomicLong();
  private final CircuitBreaker breaker = new CircuitBreaker(3, Duration.ofSeconds(1), nanos::get);

  private void fail(int times) {
    for (int i = 0; i < times; i++) {
      assertThat(breaker.tryAcquire()).isTrue();
      breaker.recordFailure();
    }
  }

  @Test
  void opensAfterConsecutiveFailures() {
    fail(2);
    breaker.recordSuccess();
    fail(3);
    assertThat(breaker.tryAcquire()).isFalse();
  }

  @Test
  void allowsOneTrialCallWhenHalfOpen() {
    fail(3);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(breaker.tryAcquire()).isTrue();
    assertThat(breaker.tryAcquire()).isFalse();
  }

  @Test
  void closesIfTheTrialCallSucceeds() {
    fail(3);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(breaker.tryAcquire()).isTrue();
    assertThat(breaker.recordSuccess()).isTrue();
    fail(2);
    assertThat(breaker.tryAcquire()).isTrue();
  }

  @Test
  void reopensIfTheTrialCallFails() {
    fail(3);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    fail(1);
    assertThat(breaker.tryAcquire()).isFalse();
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(breaker.tryAcquire()).isTrue();
  }
}
