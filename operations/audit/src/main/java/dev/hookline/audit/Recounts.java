package dev.hookline.audit;

import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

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
   * @param cells see {@link AuditReport.Aggregates}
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

    /** Keeps only the differences that the other recount has too. */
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
