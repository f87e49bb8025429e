package dev.hookline.audit;

import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Recomputes an aggregate, such as {@code v_events_by_hour}, from the events in SQL, and compares
 * the result with the stored aggregate. A row of an aggregate is called a cell.
 *
 * <p>While deliveries arrive, a cell can differ only because the job has not yet written its hourly
 * window. If cells differ and deliveries continue, the recount is therefore repeated a few seconds
 * later.
 */
final class AggregateRecounter {

  private final ClickHouseClient clickHouse;
  private final BooleanSupplier deliveriesContinue;

  private final Consumer<String> progress;

  AggregateRecounter(
      ClickHouseClient clickHouse, BooleanSupplier deliveriesContinue, Consumer<String> progress) {

    this.clickHouse = clickHouse;
    this.deliveriesContinue = deliveriesContinue;

    this.progress = progress;
  }

  /**
   * Recounts one aggregate.
   *
   * @param sql {@link AuditQueries#aggregateSummary} or {@link AuditQueries#viewSummary}
   */
  Summary run(Sql sql) throws InterruptedException {
    Summary first = clickHouse.one(sql, Summary.class);
    if (first.differingCells == 0 || !deliveriesContinue.getAsBoolean()) {
      return first;
    }
    progress.accept("deliveries arrive: counting " + first.differingCells + " cells again");
    Sleeper.SYSTEM.sleep(Audit.FIRING_AND_FLUSH);
    Summary second = clickHouse.one(sql, Summary.class);
    return first.listsAllCells() && second.listsAllCells() ? second.narrowedTo(first) : second;
  }

  /**
   * The result of a recount.
   *
   * @param cells the number of aggregate rows (cells) that were examined
   * @param unverifiedCells cells that could not be recounted
   * @param differingCells cells that differ from the recount
   * @param examples a description of each differing cell, up to {@link AuditQueries#MAX_CELLS} of
   *     them
   */
  record Summary(
      long cells, long unverifiedCells, long differingCells, SortedSet<String> examples) {

    boolean listsAllCells() {
      return differingCells <= AuditQueries.MAX_CELLS;
    }

    /** Returns a copy with only the differences that also occur in the given recount. */
    Summary narrowedTo(Summary other) {
      SortedSet<String> both = new TreeSet<>(examples);
      both.retainAll(other.examples);
      return new Summary(cells, unverifiedCells, both.size(), both);
    }

    AuditReport.Aggregates counts() {
      return new AuditReport.Aggregates(cells, unverifiedCells, differingCells);
    }
  }
}
