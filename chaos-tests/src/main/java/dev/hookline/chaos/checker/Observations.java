package dev.hookline.chaos.checker;

import dev.hookline.audit.ObjectFindings;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.List;
import java.util.stream.Stream;

/**
 * The input of the checkers, read after the job has caught up.
 *
 * @param history the senders' history, after {@link DataLoss#weaken} has been applied for each data
 *     loss
 */
public record Observations(
    SenderHistory history,
    TableContents tables,
    List<ObjectFindings> objects,
    List<DataLoss> losses) {

  /** Creates observations without object tables and without a loss of data. */
  public Observations(SenderHistory history, TableContents tables) {
    this(history, tables, List.of(), List.of());
  }

  /** Returns a copy of these observations that also takes the given data loss into account. */
  public Observations after(DataLoss loss) {
    List<DataLoss> allLosses = Stream.concat(losses.stream(), Stream.of(loss)).toList();
    return new Observations(loss.weaken(history), tables, objects, allLosses);
  }
}
