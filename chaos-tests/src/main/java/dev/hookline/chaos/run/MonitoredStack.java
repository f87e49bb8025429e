package dev.hookline.chaos.run;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.StackPlan;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.traffic.HistoryLog;
import java.util.function.Consumer;

/** A running stack with the history of all its deliveries and checkpoints, across schedules. */
record MonitoredStack(ChaosStack processes, HistoryLog history, CheckpointMonitor checkpoints)
    implements AutoCloseable {

  /** Starts a stack with the extra tables that the checkers read. Its directory must be empty. */
  static MonitoredStack start(StackPlan plan, Consumer<String> progress) {
    ChaosStack stack = ChaosStack.start(plan, progress);
    return new MonitoredStack(
        stack,
        new HistoryLog(plan.directory().resolve("history.jsonl")),
        new CheckpointMonitor(stack.flink()));
  }

  @Override
  public void close() {
    checkpoints.close();
    history.close();
    // The data is checked or dumped by now, and a graceful stop takes ten seconds.
    processes.services().forEach(ManagedService::kill);
    processes.close();
  }
}
