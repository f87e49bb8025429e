package dev.hookline.jobs.bootstrap;

import org.apache.flink.api.common.TaskInfo;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;
import org.apache.flink.runtime.state.StateInitializationContext;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.runtime.state.VoidNamespaceSerializer;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.operators.InternalTimerService;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;

/**
 * Runs a keyed function, and first fills its state from the events that are already stored.
 *
 * <p>Without a checkpoint, all subtasks see the same stored events, because the job inserts no
 * events before its first checkpoint, and that checkpoint cannot start until every subtask has
 * filled its state.
 */
public abstract class BootstrapOperator<K, I, O> extends KeyedProcessOperator<K, I, O> {
  private static final long serialVersionUID = 1L;

  /** The name under which the superclass keeps the function's timers. */
  private static final String TIMERS = "user-timers";

  private transient boolean restored;

  protected BootstrapOperator(KeyedProcessFunction<K, I, O> function) {
    super(function);
  }

  @Override
  public void initializeState(StateInitializationContext context) throws Exception {
    super.initializeState(context);
    restored = context.isRestored();
  }

  @Override
  public void open() throws Exception {
    super.open();
    bootstrap(restored);
  }

  /**
   * Fills the state of this subtask's keys, before the first record.
   *
   * @param restored whether the state comes from a checkpoint
   */
  protected abstract void bootstrap(boolean restored) throws Exception;

  /** Returns the function's timers. */
  protected final InternalTimerService<VoidNamespace> timers() {
    return getInternalTimerService(TIMERS, VoidNamespaceSerializer.INSTANCE, this);
  }

  /** Returns whether this subtask owns a key, and if so makes the key current. */
  protected final boolean selectKey(K key) {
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
