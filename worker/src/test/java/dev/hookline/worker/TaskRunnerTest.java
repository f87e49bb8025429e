package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.HooklineException;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class TaskRunnerTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final AtomicInteger created = new AtomicInteger();
  private final AtomicInteger closed = new AtomicInteger();
  private final AtomicReference<Runnable> round = new AtomicReference<>();

  private PeriodicTask create() {
    created.incrementAndGet();
    return new PeriodicTask() {
      @Override
      public void runOnce() {
        round.get().run();
      }

      @Override
      public void close() {
        closed.incrementAndGet();
      }
    };
  }

  @Test
  void aTaskThatCrashesIsCreatedAgain() {
    failAndRecover(
        () -> {
          throw new StackOverflowError();
        },
        "StackOverflowError");

    assertThat(created).hasValueGreaterThan(1).hasValue(closed.get());
  }

  @Test
  void aTaskWhoseServerIsDownKeepsItsState() {
    failAndRecover(
        () -> {
          throw HooklineException.error("no response");
        },
        "no response");

    assertThat(created).hasValue(1);
  }

  private void failAndRecover(Runnable failure, String detail) {
    round.set(failure);
    try (TaskRunner runner = new TaskRunner("task", this::create, Duration.ofMillis(10), TIMEOUT)) {
      await().atMost(TIMEOUT).until(() -> runner.status().state().equals("failing"));
      assertThat(runner.status().detail()).contains(detail);
      round.set(() -> {});
      await().atMost(TIMEOUT).until(() -> runner.status().state().equals("running"));
    }
  }
}
