package dev.hookline.jobs.dedup;

import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.custom.CustomSources;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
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
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.util.Collector;
import org.apache.flink.util.OutputTag;
import org.apache.flink.util.function.SerializableSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Emits the first delivery of each identity, in topic order, and drops its duplicates. All
 * deliveries of an event have the same Kafka key, so they are in the same partition, and the same
 * one comes first in every replay.
 *
 * <p>An identity expires after the state TTL, so that the state does not grow with the history.
 * {@link DeduplicationOperator} then recognises a duplicate by its old time, and loads the identity
 * again. That is not possible if the payload has no time, had one in the future, or may have
 * another one in a retry, so such an identity never expires.
 *
 * <p>If the same webhook sends a different body under the same identity, that is a conflict: the
 * first delivery counts, and the later one is rejected. A different body is an ordinary duplicate
 * in two cases. Either the record says that the sender changes the body when it retries, or the
 * body comes from another webhook (a form webhook and a JSON webhook send different bytes for the
 * same event).
 */
public final class DropDuplicates extends KeyedProcessFunction<String, EncodedEvent, EncodedEvent>
    implements CheckpointedFunction {
  private static final long serialVersionUID = 1L;

  /** Metric: dropped duplicates. The count is checkpointed, so it survives a restart. */
  public static final String DROPPED_COUNTER = "dedup_dropped_total";

  /** Metric: conflicts, where a webhook sent a different body under a known identity. */
  public static final String CONFLICT_COUNTER = "dedup_conflict_total";

  /** The name of the state in checkpoints. */
  static final String STATE = "first-delivery";

  private static final long CLEANUP_QUERY_TIME_AFTER_ENTRIES = 10_000;

  private final SerializableSupplier<Duration> stateTtlAtStart;
  private final OutputTag<Reject> rejects;
  private transient Duration stateTtl;
  private transient ValueState<FirstDelivery> firstDeliveries;
  private transient ValueState<FirstDelivery> permanentDeliveries;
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
    this.stateTtlAtStart = stateTtl;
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
    stateTtl = stateTtlAtStart.get();
    ValueStateDescriptor<FirstDelivery> descriptor =
        new ValueStateDescriptor<>(STATE, TypeInformation.of(FirstDelivery.class));
    descriptor.enableTimeToLive(
        StateTtlConfig.newBuilder(stateTtl)
            .setUpdateType(UpdateType.OnCreateAndWrite)
            .setStateVisibility(StateVisibility.NeverReturnExpired)
            .cleanupInRocksdbCompactFilter(CLEANUP_QUERY_TIME_AFTER_ENTRIES)
            .build());
    firstDeliveries = getRuntimeContext().getState(descriptor);
    permanentDeliveries =
        getRuntimeContext()
            .getState(
                new ValueStateDescriptor<>(
                    "permanent-first-delivery", TypeInformation.of(FirstDelivery.class)));
    conflictTotal = getRuntimeContext().getMetricGroup().counter(CONFLICT_COUNTER);
  }

  /** Returns the state TTL of this run of the task. */
  Duration stateTtl() {
    return stateTtl;
  }

  /**
   * Stores the first delivery of the current key.
   *
   * @param payloadTime epoch millis; 0 if the payload has no time, or a retry may have another
   */
  void remember(FirstDelivery delivery, long payloadTime) throws IOException {
    boolean isPermanent =
        payloadTime == 0
            || EventTimeSource.isFuture(
                Instant.ofEpochMilli(payloadTime), Instant.ofEpochMilli(delivery.receivedAt()));
    (isPermanent ? permanentDeliveries : firstDeliveries).update(delivery);
  }

  /** Returns the first delivery of the current key; null if the state has none. */
  @Nullable FirstDelivery firstDelivery() throws IOException {
    FirstDelivery expiring = firstDeliveries.value();
    // Even for an event with a time, because a source's description can change.
    return expiring == null ? permanentDeliveries.value() : expiring;
  }

  /** Counts a duplicate that was dropped before it reached this function. */
  void countDropped() {
    droppedTotal.inc();
  }

  @Override
  public void processElement(EncodedEvent event, Context context, Collector<EncodedEvent> out)
      throws Exception {
    NormalizedEvent.Receipt receipt = event.receipt();
    FirstDelivery firstDelivery = firstDelivery();
    if (firstDelivery == null) {
      remember(
          deliveryOf(receipt),
          receipt.deliveryId().equals(CustomSources.TIME_MAY_CHANGE) ? 0 : event.payloadTime());
      out.collect(event);
    } else if (isConflict(firstDelivery, receipt)) {
      conflictTotal.inc();
      context.output(rejects, conflict(firstDelivery, event));
    } else {
      droppedTotal.inc();
    }
  }

  static boolean isConflict(FirstDelivery firstDelivery, NormalizedEvent.Receipt receipt) {
    return !receipt.retriesDiffer() && hasOtherContent(firstDelivery, receipt);
  }

  static Reject conflict(FirstDelivery firstDelivery, EncodedEvent event) {
    return Reject.ofConflict(
        event,
        ("an earlier delivery of this hook, received at %s, has the same identity and the"
                + " content hash %016x…; this one has the content hash %s")
            .formatted(
                Instant.ofEpochMilli(firstDelivery.receivedAt()),
                firstDelivery.hashPrefix(),
                event.receipt().contentHash()));
  }

  static FirstDelivery deliveryOf(NormalizedEvent.Receipt receipt) {
    return new FirstDelivery(
        receipt.receivedAt().toEpochMilli(), hashPrefix(receipt), receipt.hookId());
  }

  /** Returns whether the same hook has sent another body. */
  static boolean hasOtherContent(FirstDelivery firstDelivery, NormalizedEvent.Receipt receipt) {
    return firstDelivery.hookId().equals(receipt.hookId())
        && firstDelivery.hashPrefix() != hashPrefix(receipt);
  }

  private static long hashPrefix(NormalizedEvent.Receipt receipt) {
    return HexFormat.fromHexDigitsToLong(receipt.contentHash(), 0, 16);
  }
}
