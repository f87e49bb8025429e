package dev.hookline.jobs.bootstrap;

import org.apache.flink.api.common.TaskInfo;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;
import org.apache.flink.runtime.state.StateInitializationContext;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.runtime.state.VoidNamespaceSerializer;
import org.apache.flink.streaming.api.SimpleTimerService;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.operators.InternalTimerService;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;

/**
 * Runs a keyed function. If the job starts without a checkpoint, the operator first fills the
 * function's state from the events that are already stored.
 *
 * <p>All subtasks see the same stored events, because the job inserts no events before its first
 * checkpoint, and that checkpoint cannot start until every subtask has filled its state.
 */
public class BootstrapOperator<K, I, O, F extends KeyedProcessFunction<K, I, O> & Bootstrappable<K>>
    extends KeyedProcessOperator<K, I, O> {
  private static final long serialVersionUID = 1L;

  /** The name under which the superclass keeps the function's timers. */
  private static final String TIMERS = "user-timers";

  private final F function;
  private final StoredState stored;
  private transient boolean restored;

  public BootstrapOperator(F function, StoredState stored) {
    super(function);
    this.function = function;
    this.stored = stored;
  }

  @Override
  public void initializeState(StateInitializationContext context) throws Exception {
    super.initializeState(context);
    restored = context.isRestored();
  }

  @Override
  public void open() throws Exception {
    super.open();
    if (!restored) {
      function.bootstrap(stored, this::selectKey, new SimpleTimerService(timers()));
    }
  }

  /** Returns the function's timers. */
  protected final InternalTimerService<VoidNamespace> timers() {
    return getInternalTimerService(TIMERS, VoidNamespaceSerializer.INSTANCE, this);
  }

  private boolean selectKey(K key) {
    TaskInfo task = getRuntimeContext().getTaskInfo();
    int owner =
        KeyGroupRangeAssignment.assignKeyToParallelOperator(
            key, task.getMaxNumberOfParallelSubtasks(), task.getNumberOfParallelSubtasks());
    if (owner != task.getIndexOfThisSubtask()) {
      return false;
    }
    setCurrentKey(key);
    return true;
  }
}
