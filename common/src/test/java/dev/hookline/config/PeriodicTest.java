package dev.hookline.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeriodicTest {

  @Test
  void aTaskIsRepeatedAfterAnExceptionAndAfterAnError() throws Exception {
    ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    CountDownLatch runs = new CountDownLatch(3);
    try {
      Periodic.schedule(
          executor,
          Duration.ofMillis(1),
          () -> {
            runs.countDown();
            if (runs.getCount() == 2) {
              throw new IllegalStateException("no space left on device");
            }
            throw new NoClassDefFoundError("a replaced jar");
          });
      assertThat(runs.await(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      executor.shutdownNow();
    }
  }
}
