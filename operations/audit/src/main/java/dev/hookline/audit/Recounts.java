package dev.hookline.audit;

import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Recounts the aggregates in SQL. A cell is one row of an aggregate. While deliveries arrive, a
 * cell and its event rows can disagree until the window fires and the sink flushes. So differing
 * cells are counted again after that delay. Only cells that differ with the same numbers both times
 * are reported.
 */
final class Recounts {

  private final ClickHouseClient clickHouse;
  private final BooleanSupplier deliveriesContinue;

  private final Consumer<String> progress;

  Recounts(
      ClickHouseClient clickHouse, BooleanSupplier deliveriesContinue, Consumer<String> progress) {

    this.clickHouse = clickHouse;
    this.deliveriesContinue = deliveriesContinue;

    this.progress = progress;
  }

  /**
   * Recounts the hourly activity per person.
   *
   * @param sql {@link AuditQueries#aggregateSummary}
   */
  Hours hours(Sql sql) throws InterruptedException {
    return queryUntilStable(sql, Hours.class, Hours::differing, Hours::narrowedTo);
  }

  /**
   * Recounts the view.
   *
   * @param sql {@link AuditQueries#viewSummary}
   */
  View view(Sql sql) throws InterruptedException {
    return queryUntilStable(sql, View.class, View::differing, View::narrowedTo);
  }

  private <T> T queryUntilStable(
      Sql sql, Class<T> type, Function<T, Cells> differing, BiFunction<T, Cells, T> narrowed)
      throws InterruptedException {
    T first = clickHouse.one(sql, type);
    Cells firstCells = differing.apply(first);
    if (firstCells.count == 0 || !deliveriesContinue.getAsBoolean()) {
      return first;
    }
    progress.accept("deliveries arrive: counting " + firstCells.count + " cells again");
    Sleeper.SYSTEM.sleep(Audit.FIRING_AND_FLUSH);
    T second = clickHouse.one(sql, type);
    Cells secondCells = differing.apply(second);
    return firstCells.isComplete() && secondCells.isComplete()
        ? narrowed.apply(second, secondCells.intersect(firstCells))
        : second;
  }

  /**
   * The recount of the hourly activity per person.
   *
   * @param cells cells in the stored result or in the recount
   * @param unverifiedCells cells that could not be recounted
   * @param differingCells cells that differ from the recount
   */
  record Hours(long cells, long unverifiedCells, long differingCells, SortedSet<String> examples) {
    Cells differing() {
      return new Cells(differingCells, examples);
    }

    Hours narrowedTo(Cells both) {
      return new Hours(cells, unverifiedCells, both.count, both.texts);
    }

    AuditReport.Aggregates summary() {
      return new AuditReport.Aggregates(cells, unverifiedCells, differingCells);
    }
  }

  /**
   * The recount of v_events_by_hour.
   *
   * @param cells cells that were compared
   * @param differingCells cells that differ from the recount
   * @param fewerCells differing cells in which the view counts too few events
   */
  record View(
      long cells,
      long differingCells,
      long fewerCells,
      SortedSet<String> examples,
      SortedSet<String> fewerExamples) {
    Cells differing() {
      return new Cells(differingCells, examples);
    }

    View narrowedTo(Cells both) {
      Cells fewer = new Cells(fewerCells, fewerExamples).intersect(both);
      return new View(cells, both.count, fewer.count, both.texts, fewer.texts);
    }

    AuditReport.Views summary() {
      return new AuditReport.Views(cells, differingCells, fewerCells);
    }
  }

  /**
   * A number of cells, with their descriptions.
   *
   * @param count the total number of cells
   * @param texts a description of each cell, up to {@link AuditQueries#MAX_CELLS} of them
   */
  record Cells(long count, SortedSet<String> texts) {

    boolean isComplete() {
      return count <= AuditQueries.MAX_CELLS;
    }

    Cells intersect(Cells other) {
      SortedSet<String> both = new TreeSet<>(texts);
      both.retainAll(other.texts);
      return new Cells(both.size(), both);
    }
  }
}
