package dev.hookline.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** Fault injectors use Await to verify that a fault took effect, so it must not return early. */
class AwaitTest {

  @Test
  void aTimeoutMeansNoEffectAndReportsTheLastError() {
    Callable<Optional<String>> refused =
        () -> {
          throw new IOException("connection refused");
        };

    assertThatThrownBy(() -> Await.value("a leader", Duration.ofSeconds(1), refused))
        .isInstanceOf(FaultHadNoEffectException.class)
        .hasMessage("timed out after 1 s waiting for a leader: connection refused");
  }

  @Test
  void pollsInTheCallingThreadUntilTheConditionHolds() throws Exception {
    List<Thread> polls = new ArrayList<>();

    Await.until("three polls", () -> polls.add(Thread.currentThread()) && polls.size() == 3);

    assertThat(polls).hasSize(3).containsOnly(Thread.currentThread());
  }

  @Test
  void anInterruptEndsTheWait() {
    Callable<Boolean> interrupting =
        () -> {
          Thread.currentThread().interrupt();
          return false;
        };

    assertThatThrownBy(() -> Await.until("ever", interrupting))
        .isInstanceOf(InterruptedException.class);
  }
}
