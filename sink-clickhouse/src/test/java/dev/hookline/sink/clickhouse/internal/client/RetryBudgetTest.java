package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import java.time.Duration;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;

class RetryBudgetTest {
  private static final RetryPolicy POLICY =
      new RetryPolicy(Duration.ofSeconds(60), Duration.ofMillis(100), Duration.ofSeconds(3));

  private final FakeTimeSource time = new FakeTimeSource();

  @Property(seed = "1", tries = 50)
  void eachBackoffIsBetweenHalfAndAllOfItsStep(@ForAll @DoubleRange(max = 0.99) double random)
      throws InterruptedException {
    FakeTimeSource fake = new FakeTimeSource();
    RetryBudget retries = new RetryBudget(POLICY, fake, () -> random);

    while (retries.backOffIfAllowed()) {
      int attempt = fake.waits().size();
      long step = Math.min(3000, 100L << (attempt - 1));
      assertThat(fake.waits().get(attempt - 1).toMillis()).isBetween(step / 2, step);
    }
  }

  @Example
  void waitsUntilTheBudgetIsExhausted() throws InterruptedException {
    RetryBudget retries = new RetryBudget(POLICY, time, () -> 0);

    while (retries.backOffIfAllowed()) {
      assertThat(retries.spent()).isLessThanOrEqualTo(POLICY.budget());
    }

    assertThat(time.waits()).startsWith(Duration.ofMillis(100), Duration.ofMillis(200));
    assertThat(retries.spent()).isBetween(Duration.ofSeconds(57), POLICY.budget());
    assertThat(retries.failedAttempts()).isEqualTo(time.waits().size() + 1);
  }

  @Example
  void aRequestWithoutAFailureSpendsNothing() throws InterruptedException {
    RetryBudget retries = new RetryBudget(POLICY, time, () -> 0);
    time.sleep(Duration.ofMinutes(5));

    retries.nextRequest();

    assertThat(retries.spent()).isZero();
  }
}
