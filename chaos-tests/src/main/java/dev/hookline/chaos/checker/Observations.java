package dev.hookline.chaos.checker;

import dev.hookline.simulator.traffic.SenderHistory;
import java.util.List;
import java.util.stream.Stream;

/**
 * The input of the checkers, read after the job has caught up.
 *
 * @param history already {@link DataLoss#weaken weakened} by the losses
 */
public record Observations(
    SenderHistory history,
    Tables tables,
    Measurements measurements,
    List<ObjectsAgree.Comparison> objects,
    List<DataLoss> losses) {

  /** Creates observations without object tables and without a loss of data. */
  public Observations(SenderHistory history, Tables tables, Measurements measurements) {
    this(history, tables, measurements, List.of(), List.of());
  }

  /** Creates observations with these object tables and without a loss of data. */
  public Observations(
      SenderHistory history,
      Tables tables,
      Measurements measurements,
      List<ObjectsAgree.Comparison> objects) {
    this(history, tables, measurements, objects, List.of());
  }

  /** Returns these observations with one more loss. */
  public Observations after(DataLoss loss) {
    List<DataLoss> all = Stream.concat(losses.stream(), Stream.of(loss)).toList();
    return new Observations(loss.weaken(history), tables, measurements, objects, all);
  }
}
