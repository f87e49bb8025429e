package dev.hookline.gateway.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DeadlineTest {
  private static final Duration LONG = Duration.ofMinutes(3);

  @Test
  void aSweepEndsOnlyTheOverdueWorkAndSurvivesAFailingAction() {
    CompletableFuture<String> never = new CompletableFuture<>();
    CompletableFuture<String> later = Deadline.in(LONG).limit(never, "late");
    Deadline.in(Duration.ZERO)
        .onExpiry(
            never,
            () -> {
              throw new IllegalStateException("expected by the test");
            });

    assertThat(Deadline.in(Duration.ofMillis(50)).limit(never, "late"))
        .succeedsWithin(LONG)
        .isEqualTo("late");
    assertThat(later).isNotDone();
    assertThat(never).isNotDone();
  }
}
