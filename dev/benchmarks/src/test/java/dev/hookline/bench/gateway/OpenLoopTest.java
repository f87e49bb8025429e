package dev.hookline.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OpenLoopTest {
  @Test
  void oneStallIsChargedToAllRequestsThatWereDueMeanwhile() throws Exception {
    OpenLoop.Result result =
        OpenLoop.run(
            (number, onResponse) -> {
              if (number == 0) {
                new CompletableFuture<>().completeOnTimeout("", 300, TimeUnit.MILLISECONDS).join();
              }
              onResponse.accept(null);
            },
            10_000,
            Duration.ofMillis(100));

    assertThat(result.requests()).isEqualTo(1000);
    assertThat(result.p99Millis()).isGreaterThan(250);
  }

  @Test
  void aFailedRequestEndsTheMeasurement() {
    assertThatThrownBy(
            () ->
                OpenLoop.run(
                    (number, onResponse) ->
                        onResponse.accept(number == 99 ? new IOException("503") : null),
                    10_000,
                    Duration.ofMillis(10)))
        .hasMessageContaining("503");
  }
}
