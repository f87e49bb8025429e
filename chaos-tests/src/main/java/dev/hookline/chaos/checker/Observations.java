package dev.hookline.chaos.checker;

import dev.hookline.audit.ObjectFindings;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.List;
import java.util.Set;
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

  /**
   * Returns a copy in which some deleted events were never sent, so that each trace of them is a
   * violation. Only the ledger may keep them, because a deletion does not reach a user's view.
   */
  public Observations without(Set<String> deleted) {
    return new Observations(
        without(history, deleted),
        new TableContents(
            tables.physical(),
            tables.events(),
            tables.ledger().stream().filter(row -> !deleted.contains(row.identity())).toList(),
            tables.hours(),
            tables.windows(),
            tables.averages(),
            tables.eventsByHour(),
            tables.rejected()),
        objects,
        losses.stream().map(loss -> loss.without(deleted)).toList());
  }

  /** Returns a history in which some events were never sent. */
  public static SenderHistory without(SenderHistory history, Set<String> deleted) {
    return SenderHistory.of(
        history.specs().stream().filter(spec -> !deleted.contains(spec.identity())).toList(),
        history.attempts().stream().filter(sent -> !deleted.contains(sent.identity())).toList());
  }
}
