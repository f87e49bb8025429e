package dev.hookline.jobs.metrics;

import dev.hookline.contract.RejectReason;
import dev.hookline.contract.Topics;
import dev.hookline.jobs.bootstrap.StoredState;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.provider.Lateness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple3;
import org.apache.flink.metrics.Counter;
import org.apache.flink.streaming.api.TimeDomain;
import org.apache.flink.streaming.api.TimerService;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.util.Collector;
import org.apache.flink.util.OutputTag;

/**
 * Aggregates each person's activity in hourly windows, keyed by (org, source, person).
 *
 * <p>When an hour's totals change, the complete totals are emitted at the next multiple of the fire
 * interval in processing time, or earlier if the hour's state is about to be removed. Processing
 * time only decides when a row is emitted, never what it contains. A row's version is its number of
 * events, so the final row replaces any partial row, including one that was written before a crash.
 *
 * <p>An hour's state is removed once the watermark shows that no unread record can belong to it,
 * which is at the end of the hour + the allowed lateness + the maximum record age. A record that
 * still arrives for a removed hour becomes a reject and leaves the hour's row unchanged, whereas
 * Flink's window operator would drop it silently. The last removed hour is kept in state, because
 * the watermark does not survive a restart.
 */
public final class HourlyMetrics
    extends KeyedProcessFunction<Tuple3<String, String, String>, Contribution, PersonHour> {
  private static final long serialVersionUID = 1L;

  /** Metric: contributions that arrived after their hour's state was removed. */
  public static final String EXPIRED_COUNTER = "windows_expired_total";

  private final long retentionMillis;
  private final long fireIntervalMillis;
  private final OutputTag<Reject> rejects;

  private transient MapState<Long, HourTotals> hours;
  private transient MapState<Long, Boolean> changedHours;
  private transient ValueState<Long> removedThrough;
  private transient Counter expiredTotal;

  /**
   * Creates the operator.
   *
   * @param stateRetention how long after its end an hour's state is kept, in event time
   * @param fireInterval how often changed hours are emitted, in processing time
   * @param rejects the side output for events of removed hours
   */
  public HourlyMetrics(Duration stateRetention, Duration fireInterval, OutputTag<Reject> rejects) {
    this.retentionMillis = stateRetention.toMillis();
    this.fireIntervalMillis = fireInterval.toMillis();
    this.rejects = rejects;
  }

  /** Returns the key of a contribution: org, source and person. */
  public static Tuple3<String, String, String> key(Contribution contribution) {
    return Tuple3.of(contribution.org(), contribution.source(), contribution.personId());
  }

  @Override
  public void open(OpenContext context) {
    hours =
        getRuntimeContext()
            .getMapState(
                new MapStateDescriptor<>(
                    "hours", Types.LONG, TypeInformation.of(HourTotals.class)));
    changedHours =
        getRuntimeContext()
            .getMapState(new MapStateDescriptor<>("changed-hours", Types.LONG, Types.BOOLEAN));
    removedThrough =
        getRuntimeContext().getState(new ValueStateDescriptor<>("removed-through", Types.LONG));
    expiredTotal = getRuntimeContext().getMetricGroup().counter(EXPIRED_COUNTER);
  }

  /**
   * Loads the totals of the stored events. Every hour is emitted again, because the previous job
   * may have ended before it wrote that hour's last change.
   */
  void bootstrap(
      StoredState stored, Predicate<Tuple3<String, String, String>> selectKey, TimerService timers)
      throws Exception {
    stored.forEachHour(
        row -> {
          if (selectKey.test(Tuple3.of(row.org(), row.source(), row.personId()))) {
            timers.registerEventTimeTimer(Lateness.endOf(row.hour()) + retentionMillis);
            update(row.hour(), row.totals(), timers);
          }
        });
  }

  @Override
  public void processElement(Contribution contribution, Context context, Collector<PersonHour> out)
      throws Exception {
    long hour = contribution.hour();
    Long lastRemovedHour = removedThrough.value();
    if (lastRemovedHour != null && hour <= lastRemovedHour) {
      expiredTotal.inc();
      context.output(rejects, rejectAsExpired(contribution));
      return;
    }
    HourTotals totals = hours.get(hour);
    if (totals == null) {
      totals = HourTotals.NONE;
      context.timerService().registerEventTimeTimer(Lateness.endOf(hour) + retentionMillis);
    }
    update(hour, totals.plus(contribution.amounts()), context.timerService());
  }

  private void update(long hour, HourTotals totals, TimerService timers) throws Exception {
    hours.put(hour, totals);
    if (!changedHours.contains(hour)) {
      changedHours.put(hour, true);
      timers.registerProcessingTimeTimer(nextFiring(timers.currentProcessingTime()));
    }
  }

  /**
   * Returns the next time after {@code now} at which changed hours are emitted, in epoch millis.
   */
  long nextFiring(long now) {
    return (now / fireIntervalMillis + 1) * fireIntervalMillis;
  }

  @Override
  public void onTimer(long time, OnTimerContext context, Collector<PersonHour> out)
      throws Exception {
    if (context.timeDomain() == TimeDomain.PROCESSING_TIME) {
      List<Long> toEmit = new ArrayList<>();
      changedHours.keys().forEach(toEmit::add);
      for (Long hour : toEmit) {
        emit(hour, context, out);
      }
      changedHours.clear();
    } else {
      removeHour(Lateness.hourOf(time - retentionMillis - 1), context, out);
    }
  }

  private void removeHour(long hour, OnTimerContext context, Collector<PersonHour> out)
      throws Exception {
    if (changedHours.contains(hour)) {
      emit(hour, context, out);
      changedHours.remove(hour);
    }
    hours.remove(hour);
    Long lastRemovedHour = removedThrough.value();
    removedThrough.update(lastRemovedHour == null ? hour : Math.max(lastRemovedHour, hour));
  }

  private void emit(long hour, OnTimerContext context, Collector<PersonHour> out) throws Exception {
    Tuple3<String, String, String> key = context.getCurrentKey();
    out.collect(new PersonHour(key.f0, key.f1, key.f2, hour, hours.get(hour)));
  }

  private static Reject rejectAsExpired(Contribution contribution) {
    Contribution.Origin origin = contribution.origin();
    return new Reject(
        RejectReason.WINDOW_EXPIRED,
        ("the state of hour %s of person %s was removed before this event was read, although the"
                + " event was not late")
            .formatted(Instant.ofEpochMilli(contribution.hour()), contribution.personId()),
        Topics.WEBHOOK_EVENTS,
        origin.topicId(),
        origin.partition(),
        origin.offset(),
        new Reject.Metadata(
            contribution.org(),
            contribution.source(),
            origin.eventType(),
            origin.eventId(),
            /* deliveryId= */ "",
            /* hookId= */ "",
            Instant.ofEpochMilli(origin.receivedAt()),
            /* contentHash= */ ""),
        /* wire= */ null,
        /* size= */ 0);
  }
}
