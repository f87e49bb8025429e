package dev.hookline.jobs.dedup;

import dev.hookline.jobs.bootstrap.Bootstrappable;
import dev.hookline.jobs.bootstrap.StoredState;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.provider.NormalizedEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.StateTtlConfig;
import org.apache.flink.api.common.state.StateTtlConfig.StateVisibility;
import org.apache.flink.api.common.state.StateTtlConfig.UpdateType;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.metrics.Counter;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.TimerService;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.util.Collector;
import org.apache.flink.util.OutputTag;
import org.apache.flink.util.function.SerializableSupplier;

/**
 * Emits the first delivery of each identity, in topic order, and drops its duplicates. All
 * deliveries of an event have the same Kafka key, so they are in the same partition, and the same
 * one comes first in every replay.
 *
 * <p>A duplicate that was received within the horizon is always detected; see {@link DedupHorizon}.
 * A later one is dropped too, as long as the state still exists. Once the state has expired, the
 * duplicate becomes a second row with a lower version. FINAL keeps only the first row, provided
 * that both have the same type and time, which are part of the sorting key. Hourly windows do not
 * change, because they close before the horizon ends, so the duplicate counts as late.
 *
 * <p>If the same webhook sends a different body under the same identity, that is a conflict: the
 * first delivery counts, and the later one is rejected. A different body is an ordinary duplicate
 * in two cases. Either the record says that the sender changes the body when it retries, or the
 * body comes from another webhook (a form webhook and a JSON webhook send different bytes for the
 * same event).
 *
 * <p>The state TTL starts when the first delivery is written. Duplicates do not extend it, so a
 * sender that repeats an event forever cannot keep the state alive. Expired state is never
 * returned.
 */
public final class DropDuplicates extends KeyedProcessFunction<String, EncodedEvent, EncodedEvent>
    implements Bootstrappable<String>, CheckpointedFunction {
  private static final long serialVersionUID = 1L;

  /** Metric: dropped duplicates. The count is checkpointed, so it survives a restart. */
  public static final String DROPPED_COUNTER = "dedup_dropped_total";

  /** Metric: conflicts, where a webhook sent a different body under a known identity. */
  public static final String CONFLICT_COUNTER = "dedup_conflict_total";

  /** The name of the state in checkpoints. */
  static final String STATE = "first-delivery";

  private static final long CLEANUP_QUERY_TIME_AFTER_ENTRIES = 10_000;

  private final SerializableSupplier<Duration> stateTtl;
  private final OutputTag<Reject> rejects;
  private transient ValueState<FirstDelivery> firstDeliveries;
  private transient ListState<Long> droppedState;
  private transient Counter droppedTotal;
  private transient Counter conflictTotal;

  /**
   * Creates the operator.
   *
   * @param stateTtl called at each start of the task
   * @param rejects the side output for conflicts
   */
  public DropDuplicates(SerializableSupplier<Duration> stateTtl, OutputTag<Reject> rejects) {
    this.stateTtl = stateTtl;
    this.rejects = rejects;
  }

  @Override
  public void initializeState(FunctionInitializationContext context) throws Exception {
    droppedState =
        context
            .getOperatorStateStore()
            .getListState(new ListStateDescriptor<>("dropped", Types.LONG));
    droppedTotal = getRuntimeContext().getMetricGroup().counter(DROPPED_COUNTER);
    droppedState.get().forEach(droppedTotal::inc);
  }

  @Override
  public void snapshotState(FunctionSnapshotContext context) throws Exception {
    droppedState.update(List.of(droppedTotal.getCount()));
  }

  @Override
  public void open(OpenContext context) {
    ValueStateDescriptor<FirstDelivery> descriptor =
        new ValueStateDescriptor<>(STATE, TypeInformation.of(FirstDelivery.class));
    descriptor.enableTimeToLive(
        StateTtlConfig.newBuilder(stateTtl.get())
            .setUpdateType(UpdateType.OnCreateAndWrite)
            .setStateVisibility(StateVisibility.NeverReturnExpired)
            .cleanupInRocksdbCompactFilter(CLEANUP_QUERY_TIME_AFTER_ENTRIES)
            .build());
    firstDeliveries = getRuntimeContext().getState(descriptor);
    conflictTotal = getRuntimeContext().getMetricGroup().counter(CONFLICT_COUNTER);
  }

  @Override
  public void bootstrap(StoredState stored, Predicate<String> selectKey, TimerService timers)
      throws Exception {
    stored.forEachFirstDelivery(
        (identity, delivery) -> {
          if (selectKey.test(identity)) {
            firstDeliveries.update(delivery);
          }
        });
  }

  @Override
  public void processElement(EncodedEvent event, Context context, Collector<EncodedEvent> out)
      throws Exception {
    NormalizedEvent.Receipt receipt = event.receipt();
    FirstDelivery firstDelivery = firstDeliveries.value();
    if (firstDelivery == null) {
      firstDeliveries.update(
          new FirstDelivery(
              receipt.receivedAt().toEpochMilli(), hashPrefix(receipt), receipt.hookId()));
      out.collect(event);
    } else if (isConflict(firstDelivery, receipt)) {
      conflictTotal.inc();
      context.output(
          rejects,
          Reject.ofConflict(
              event,
              ("an earlier delivery of this hook, received at %s, has the same identity and the"
                      + " content hash %016x…; this one has the content hash %s")
                  .formatted(
                      Instant.ofEpochMilli(firstDelivery.receivedAt()),
                      firstDelivery.hashPrefix(),
                      receipt.contentHash())));
    } else {
      droppedTotal.inc();
    }
  }

  private static boolean isConflict(FirstDelivery firstDelivery, NormalizedEvent.Receipt receipt) {
    return !receipt.retriesDiffer()
        && firstDelivery.hookId().equals(receipt.hookId())
        && firstDelivery.hashPrefix() != hashPrefix(receipt);
  }

  private static long hashPrefix(NormalizedEvent.Receipt receipt) {
    return HexFormat.fromHexDigitsToLong(receipt.contentHash(), 0, 16);
  }
}
