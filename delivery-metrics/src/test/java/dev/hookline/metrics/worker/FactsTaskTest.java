package dev.hookline.metrics.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.Sleeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

class FactsTaskTest {

  private Duration now = Duration.ZERO;

  private final Sleeper clock =
      new Sleeper() {
        @Override
        public long nanoTime() {
          return now.toNanos();
        }

        @Override
        public void sleep(Duration duration) {
          now = now.plus(duration);
        }
      };

  @Test
  void aSteadyStreamGetsOneBurstAndThenAnUpdateEverySevenSeconds() throws Exception {
    List<Long> polls = pollsUntil(1_030, second -> second >= 1_000);

    assertThat(polls).endsWith(1_009L, 1_010L, 1_014L, 1_021L, 1_028L, 1_035L);
  }

  @Test
  void occasionalEventsDelayNoPoll() throws Exception {
    assertThat(pollsUntil(1_000, second -> second % 8 == 0)).hasSize(1_000);
  }

  @Test
  void aLongStreamDelaysNoPollAfterItsEnd() throws Exception {
    assertThat(pollsUntil(703, second -> second < 700)).endsWith(693L, 700L, 701L, 702L);
  }

  /** Runs the task until the given time, and returns the time of each poll in seconds. */
  private List<Long> pollsUntil(long end, LongPredicate hasNewObjects) throws InterruptedException {
    List<Long> polls = new ArrayList<>();
    FactsTask task =
        new FactsTask(
            () -> {
              polls.add(now.toSeconds());
              return hasNewObjects.test(now.toSeconds());
            },
            clock);
    while (now.toSeconds() < end) {
      task.runOnce();
      clock.sleep(FactsTask.POLL_INTERVAL);
    }
    return polls;
  }
}
