package dev.hookline.sink.sql;

import java.time.Clock;
import java.util.List;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.JoinedRowData;
import org.apache.flink.types.RowKind;

/**
 * Appends the version and the deletion flag of ReplacingMergeTree to each change.
 *
 * <p>A version is the time in epoch nanoseconds, so that a job without state replaces older rows.
 * It also exceeds every version that any subtask has checkpointed. So a key can move to a subtask
 * whose clock is behind.
 */
final class RowVersionAppender implements MapFunction<RowData, RowData>, CheckpointedFunction {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // Java's clocks are serializable
  private final Clock clock;

  private transient ListState<Long> state;
  private transient long lastVersion;

  RowVersionAppender(Clock clock) {
    this.clock = clock;
  }

  /** After a filter, Flink sends UPDATE_BEFORE even to a sink that has not asked for it. */
  static boolean isRetraction(RowData change) {
    return change.getRowKind() == RowKind.DELETE || change.getRowKind() == RowKind.UPDATE_BEFORE;
  }

  @Override
  public RowData map(RowData change) {
    lastVersion = Math.max(lastVersion + 1, clock.millis() * 1_000_000);
    return new JoinedRowData(change, GenericRowData.of(lastVersion, isRetraction(change)));
  }

  @Override
  public void initializeState(FunctionInitializationContext context) throws Exception {
    state =
        context
            .getOperatorStateStore()
            .getUnionListState(new ListStateDescriptor<>("last-version", Long.class));
    for (long version : state.get()) {
      lastVersion = Math.max(lastVersion, version);
    }
  }

  @Override
  public void snapshotState(FunctionSnapshotContext context) throws Exception {
    state.update(List.of(lastVersion));
  }
}
