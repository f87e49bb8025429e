package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WatchdogTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** A fake service whose first restarts may fail. */
  private static final class FakeService implements ManagedService {
    private final String name;
    private final AtomicInteger failures;
    private final AtomicInteger restarts = new AtomicInteger();
    private volatile boolean alive = true;

    FakeService(String name, int failures) {
      this.name = name;
      this.failures = new AtomicInteger(failures);
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public long pid() {
      return 1;
    }

    @Override
    public boolean isAlive() {
      return alive;
    }

    @Override
    public String endpoint() {
      return "";
    }

    @Override
    public Path log() {
      return Path.of("none");
    }

    @Override
    public void kill() {
      alive = false;
    }

    @Override
    public void pause() {}

    @Override
    public void resume() {}

    @Override
    public void restart() {
      if (failures.getAndDecrement() > 0) {
        throw new StandaloneException("not yet");
      }
      restarts.incrementAndGet();
      alive = true;
    }

    @Override
    public void close() {
      alive = false;
    }
  }

  @Test
  void aHeldProcessIsKilledAndStartsOnlyAfterItsRelease() {
    FakeService job = new FakeService("job", 0);
    FakeService other = new FakeService("other", 0);
    Set<String> held = ConcurrentHashMap.newKeySet();
    try (Watchdog watch = new Watchdog(List.of(job, other), held::contains, () -> {})) {
      held.add("job");
      await().atMost(TIMEOUT).until(() -> watch.isStopped("job"));
      assertThat(other.isAlive()).isTrue();
      other.kill();
      await().atMost(TIMEOUT).until(other::isAlive);
      assertThat(job.isAlive()).isFalse();
      held.clear();
      await().atMost(TIMEOUT).until(job::isAlive);
      assertThat(watch.isStopped("job")).isFalse();
    }
  }

  @Test
  void aProcessThatDiedIsRestartedAndOthersAreLeftAlone() {
    FakeService one = new FakeService("one", 0);
    FakeService two = new FakeService("two", 0);
    AtomicInteger changes = new AtomicInteger();
    try (Watchdog watch =
        new Watchdog(List.of(one, two), name -> false, changes::incrementAndGet)) {
      one.kill();
      await("one to be alive again").atMost(TIMEOUT).until(one::isAlive);
      await("both changes to be reported").atMost(TIMEOUT).until(() -> changes.get() == 2);
      assertThat(watch.isRestarting("one")).isFalse();
      assertThat(two.restarts).hasValue(0);
    }
  }

  @Test
  void aFullDiskStopsNoRestartAndTheStateIsRecordedOnceThereIsSpace() {
    FakeService service = new FakeService("kafka", 0);
    AtomicBoolean isFull = new AtomicBoolean(true);
    AtomicBoolean isRecorded = new AtomicBoolean();
    Runnable record =
        () -> {
          if (isFull.get()) {
            throw new UncheckedIOException(new IOException("No space left on device"));
          }
          isRecorded.set(true);
        };
    try (Watchdog watch = new Watchdog(List.of(service), name -> false, record)) {
      service.kill();
      await().atMost(TIMEOUT).until(() -> service.isAlive() && !watch.isRestarting("kafka"));
      isFull.set(false);
      await().atMost(TIMEOUT).untilTrue(isRecorded);
    }
  }

  @Test
  void aStartThatFailsIsRetriedAfterABackoffAndShownAsRestarting() {
    FakeService service = new FakeService("one", Integer.MAX_VALUE);
    try (Watchdog watch = new Watchdog(List.of(service), name -> false, () -> {})) {
      service.kill();
      await("the death to be shown")
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> watch.isRestarting("one"));
      service.failures.set(0);
      await("it to be alive again").atMost(TIMEOUT).until(service::isAlive);
      await("the revival to be shown").atMost(TIMEOUT).until(() -> !watch.isRestarting("one"));
      assertThat(service.restarts).hasValue(1);
    }
  }

  @Test
  void nothingIsRestartedOnceTheWatchdogIsClosed() {
    FakeService service = new FakeService("one", 0);
    Watchdog watch = new Watchdog(List.of(service), name -> false, () -> {});
    watch.close();
    service.kill();
    await()
        .during(Duration.ofMillis(600))
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(service.restarts).hasValue(0));
  }
}
