package dev.hookline.chaos.checker;

import dev.hookline.audit.ObjectFindings;
import dev.hookline.simulator.traffic.SenderHistory;
import java.util.List;
import java.util.stream.Stream;

/**
 * The input of the checkers, read after the job has caught up.
 *
 * @param history already {@link DataLoss#weaken weakened} by the losses
 */
public record Observations(
    SenderHistory history, Tables tables, List<ObjectFindings> objects, List<DataLoss> losses) {

  /** Creates observations without object tables and without a loss of data. */
  public Observations(SenderHistory history, Tables tables) {
    this(history, tables, List.of(), List.of());
  }

  /** Returns these observations with one more loss of data. */
  public Observations after(DataLoss loss) {
    List<DataLoss> allLosses = Stream.concat(losses.stream(), Stream.of(loss)).toList();
    return new Observations(loss.weaken(history), tables, objects, allLosses);
  }
}
