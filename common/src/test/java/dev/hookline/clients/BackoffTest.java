package dev.hookline.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  @Test
  void doublesUpToItsMaximumAndNeverOverflows() {
    Backoff backoff = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(3));

    assertThat(Stream.of(1, 2, 4, 5, 65, Integer.MAX_VALUE).map(backoff::after))
        .extracting(Duration::toMillis)
        .containsExactly(200L, 400L, 1600L, 3000L, 3000L, 3000L);
  }
}
