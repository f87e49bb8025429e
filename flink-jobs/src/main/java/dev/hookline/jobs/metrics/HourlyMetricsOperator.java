package dev.hookline.jobs.metrics;

import dev.hookline.jobs.bootstrap.BootstrapOperator;
import dev.hookline.jobs.bootstrap.StoredState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.java.tuple.Tuple3;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.streaming.api.SimpleTimerService;
import org.apache.flink.streaming.api.operators.InternalTimerService;

/**
 * Runs {@link HourlyMetrics}, and fires timers that were set too far in the future because of a
 * wrong clock.
 *
 * <p>A timer that was registered while the TaskManager's clock was ahead is saved in the
 * checkpoint. After the clock has been corrected, or the task has moved to another host, that
 * person's changed hours would otherwise not be emitted until the clock reaches the timer's time.
 */
public final class HourlyMetricsOperator
    extends BootstrapOperator<Tuple3<String, String, String>, Contribution, PersonHour> {
  private static final long serialVersionUID = 1L;

  /**
   * How often the timers are checked. A check reads one timer for each person whose hours have
   * changed since they were last emitted.
   */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

  private record Timer(Object key, long time) {}

  private final HourlyMetrics function;
  private final StoredState stored;

  public HourlyMetricsOperator(HourlyMetrics function, StoredState stored) {
    super(function);
    this.function = function;
    this.stored = stored;
  }

  @Override
  protected void bootstrap(boolean restored) throws Exception {
    if (!restored) {
      function.bootstrap(stored, this::selectKey, new SimpleTimerService(timers()));
    }
  }

  @Override
  public void open() throws Exception {
    super.open();
    // A fixed delay uses a monotonic clock, so it is not affected by a wrong wall clock. The task
    // cancels the schedule when it ends.
    var unused =
        getProcessingTimeService()
            .scheduleWithFixedDelay(time -> fireFutureTimers(), 0, CHECK_INTERVAL.toMillis());
  }

  private void fireFutureTimers() throws Exception {
    InternalTimerService<VoidNamespace> timers = timers();
    long now = timers.currentProcessingTime();
    long latest = function.nextFiring(now);
    List<Timer> future = new ArrayList<>();
    timers.forEachProcessingTimeTimer(
        (namespace, time) -> {
          if (time > latest) {
            future.add(new Timer(getCurrentKey(), time));
          }
        });
    for (Timer timer : future) {
      setCurrentKey(timer.key());
      timers.deleteProcessingTimeTimer(VoidNamespace.INSTANCE, timer.time());
      timers.registerProcessingTimeTimer(VoidNamespace.INSTANCE, now);
    }
  }
}
