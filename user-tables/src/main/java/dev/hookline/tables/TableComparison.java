package dev.hookline.tables;

import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How tables differ from their source.
 *
 * @param rows the number of rows that they should have
 * @param missing rows that are missing or outdated, which the worker may still add
 * @param wrong rows without an event, or with other values than their payload
 * @param examples a sentence for each kind of difference, with its repair
 */
public record TableComparison(long rows, long missing, long wrong, List<String> examples) {

  /** Nothing was compared. */
  public static final TableComparison NONE = new TableComparison(0, 0, 0, List.of());

  private static final int MAX_EXAMPLES = 5;

  /**
   * The events to compare.
   *
   * @param receivedBefore later events are left out, because they may not have their rows yet
   * @param events an SQL condition on {@code normalized_events}. If it is empty, all events are
   *     compared, and rows without an event are found too
   * @param laterEvents an SQL condition for the events that a later audit compares. Their windows
   *     are left to that audit
   * @param partitionsWithLoss where events have vanished, so that a row may be the last copy of its
   *     event
   */
  public record Scope(
      Instant receivedBefore,
      Optional<Sql> events,
      Sql laterEvents,
      List<String> partitionsWithLoss) {

    /** Creates a scope that leaves nothing to a later audit. */
    public Scope(Instant receivedBefore, Optional<Sql> events, List<String> partitionsWithLoss) {
      this(receivedBefore, events, Sql.of("false"), partitionsWithLoss);
    }
  }

  /** Returns the number of rows that differ in any way. */
  public long differing() {
    return missing + wrong;
  }

  /** Returns the sum of two comparisons. */
  public TableComparison plus(TableComparison other) {
    return new TableComparison(
        rows + other.rows,
        missing + other.missing,
        wrong + other.wrong,
        Stream.concat(examples.stream(), other.examples.stream()).limit(MAX_EXAMPLES).toList());
  }
}
