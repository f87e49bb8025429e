package dev.hookline.chaos.run;

import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.StackPlan;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.chaos.tables.MergeHold;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.simulator.traffic.HistoryLog;
import java.util.function.Consumer;

/**
 * A running stack with the history of everything that was sent to it: what one schedule has written
 * must still be right after the next.
 *
 * @param stack the processes
 * @param log the history
 * @param checkpoints the completed checkpoints of the job
 */
record Session(ChaosStack stack, HistoryLog log, CheckpointWatch checkpoints)
    implements AutoCloseable {

  /**
   * Starts a stack with nothing in it.
   *
   * @param plan its folder must be empty or missing
   * @param progress receives what is being started
   */
  static Session open(StackPlan plan, Consumer<String> progress) {
    ChaosStack stack =
        ChaosStack.start(
            plan,
            sql -> {
              String database = MigrationSettings.DEFAULT_DATABASE;
              Ledger.create(database).forEach(statement -> sql.text(statement, "TSV"));
              MergeHold.hold(database).forEach(statement -> sql.text(statement, "TSV"));
              new BreakableView(sql).create();
            },
            progress);
    return new Session(
        stack,
        new HistoryLog(plan.folder().resolve("history.jsonl")),
        new CheckpointWatch(stack.flink()));
  }

  @Override
  public void close() {
    checkpoints.close();
    log.close();
    stack.close();
  }
}
