package dev.hookline.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WaitTest {
  @Test
  void saysWhatItWaitsForWhileAnOperationBlocks() throws InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    Wait wait = new Wait("the rows", Duration.ofMinutes(1), Duration.ofMillis(10), lines::add);
    wait.saw("3 are missing");

    String line = wait.during(() -> lines.poll(1, TimeUnit.MINUTES));

    assertThat(line).matches("waiting for the rows \\(\\d+ of 60 s\\); last saw: 3 are missing");
  }

  @Test
  void failsWithWhatItWaitedForAndLastSaw() {
    Wait wait = new Wait("no difference", Duration.ofSeconds(1));

    assertThatThrownBy(() -> wait.until(() -> List.of("payment 7 is open"), List::isEmpty))
        .isInstanceOf(Wait.TimedOutException.class)
        .hasMessage("timed out after 1 s waiting for no difference; last saw: [payment 7 is open]");
  }
}
