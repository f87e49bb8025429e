package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RowFlowTest {

  private static final Instant FAULT = Instant.parse("2026-01-01T00:00:00Z");

  private final RowFlow flow = new RowFlow(2);

  private void rows(int partition, int... seconds) {
    for (int second : seconds) {
      flow.add(partition, FAULT.plusSeconds(second));
    }
  }

  private Optional<Long> secondsUntilFlowing(int now) {
    return flow.timeUntilFlowing(FAULT, FAULT.plusSeconds(now)).map(Duration::toSeconds);
  }

  @Test
  void theSlowestPartitionCounts() {
    rows(0, -2, 3, 8, 13, 18, 23);
    rows(1, -2, 23);
    assertThat(secondsUntilFlowing(25)).contains(23L);
  }

  @Test
  void rowsThatWereUnderWayDoNotHideAStall() {
    rows(0, 2, 50);
    rows(1, 2, 50);
    assertThat(secondsUntilFlowing(51)).contains(50L);
  }

  @Test
  void aStallThatStillLastsHasNoTime() {
    rows(0, 2, 7, 12, 17, 22);
    assertThat(secondsUntilFlowing(23)).isEmpty();
    rows(1, 2);
    assertThat(secondsUntilFlowing(23)).isEmpty();
  }
}
