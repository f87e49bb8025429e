package dev.hookline.sink.sql;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.functions.source.legacy.RichParallelSourceFunction;
import org.apache.flink.types.Row;

/** Emits a list that the test appends to. Each subtask but the first finishes at once. */
@SuppressWarnings("deprecation") // a Source would need splits, an enumerator and serializers
final class ChangeSource extends RichParallelSourceFunction<Row> implements CheckpointedFunction {
  static final List<Row> CHANGES = new CopyOnWriteArrayList<>();
  static final AtomicInteger OFFSET = new AtomicInteger();
  static final AtomicBoolean FAIL = new AtomicBoolean();
  private static final long serialVersionUID = 1L;

  private transient ListState<Integer> state;
  private volatile boolean cancelled;

  static void reset() {
    CHANGES.clear();
    OFFSET.set(0);
    FAIL.set(false);
  }

  @Override
  public void run(SourceContext<Row> out) {
    while (!cancelled && getRuntimeContext().getTaskInfo().getIndexOfThisSubtask() == 0) {
      if (FAIL.getAndSet(false)) {
        throw new IllegalStateException("the test asked for a failover");
      }
      synchronized (out.getCheckpointLock()) {
        while (OFFSET.get() < CHANGES.size()) {
          out.collect(CHANGES.get(OFFSET.getAndIncrement()));
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  @Override
  public void cancel() {
    cancelled = true;
  }

  @Override
  public void initializeState(FunctionInitializationContext context) throws Exception {
    state =
        context
            .getOperatorStateStore()
            .getListState(new ListStateDescriptor<>("offset", Integer.class));
    state.get().forEach(OFFSET::set);
  }

  @Override
  public void snapshotState(FunctionSnapshotContext context) throws Exception {
    state.update(List.of(OFFSET.get()));
  }
}
