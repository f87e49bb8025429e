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
 * Appends ReplacingMergeTree's version and deletion flag to each change.
 *
 * <p>The version is the current time in epoch nanoseconds, so that a job that starts without state
 * still replaces older rows. It is also higher than every version that any subtask has
 * checkpointed, so a key can safely move to a subtask whose clock is behind.
 */
final class RowVersionAppender implements MapFunction<RowData, RowData>, CheckpointedFunction {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // Java's clocks are serializable
  private final Clock clock;

  private final OmittedColumns omittedColumns;
  private transient ListState<Long> state;
  private transient long lastVersion;

  RowVersionAppender(Clock clock, OmittedColumns omittedColumns) {
    this.clock = clock;
    this.omittedColumns = omittedColumns;
  }

  /**
   * Whether a change deletes its row. That includes UPDATE_BEFORE, which Flink sends after a filter
   * even to a sink that has not asked for it.
   */
  static boolean isRetraction(RowData change) {
    return change.getRowKind() == RowKind.DELETE || change.getRowKind() == RowKind.UPDATE_BEFORE;
  }

  @Override
  public RowData map(RowData change) {
    lastVersion = Math.max(lastVersion + 1, clock.millis() * 1_000_000);
    return new JoinedRowData(
        change.getRowKind(), change, GenericRowData.of(lastVersion, isRetraction(change)));
  }

  @Override
  public void initializeState(FunctionInitializationContext context) throws Exception {
    omittedColumns.validateStart(context.getOperatorStateStore());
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
