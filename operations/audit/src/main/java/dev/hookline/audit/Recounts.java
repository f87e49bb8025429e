package dev.hookline.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
  private final Duration firingAndFlush;
  private final Consumer<String> progress;

  Recounts(
      ClickHouseClient clickHouse,
      BooleanSupplier deliveriesContinue,
      Duration firingAndFlush,
      Consumer<String> progress) {
    this.clickHouse = clickHouse;
    this.deliveriesContinue = deliveriesContinue;
    this.firingAndFlush = firingAndFlush;
    this.progress = progress;
  }

  /**
   * Recounts the hourly activity per person.
   *
   * @param sql {@link AuditQueries#aggregateSummary}
   */
  Hours hours(Sql sql) throws InterruptedException {
    return queryUntilStable(
        sql,
        row -> new Hours(row.get(0).asLong(), row.get(1).asLong(), Cells.of(row, 2, 3)),
        Hours::differing,
        (hours, both) -> new Hours(hours.cells, hours.unverified, both));
  }

  /**
   * Recounts the view.
   *
   * @param sql {@link AuditQueries#viewSummary}
   */
  View view(Sql sql) throws InterruptedException {
    return queryUntilStable(
        sql,
        row -> new View(row.get(0).asLong(), Cells.of(row, 1, 3), Cells.of(row, 2, 4)),
        View::differing,
        (view, both) -> new View(view.cells, both, view.fewer.intersect(both)));
  }

  private <T> T queryUntilStable(
      Sql sql, Function<JsonNode, T> parser, Function<T, Cells> differing, Narrowed<T> narrowed)
      throws InterruptedException {
    T first = queryOnce(sql, parser);
    Cells firstCells = differing.apply(first);
    if (firstCells.count == 0 || !deliveriesContinue.getAsBoolean()) {
      return first;
    }
    progress.accept("deliveries arrive: counting " + firstCells.count + " cells again");
    Sleeper.SYSTEM.sleep(firingAndFlush);
    T second = queryOnce(sql, parser);
    Cells secondCells = differing.apply(second);
    return firstCells.isComplete() && secondCells.isComplete()
        ? narrowed.to(second, secondCells.intersect(firstCells))
        : second;
  }

  private <T> T queryOnce(Sql sql, Function<JsonNode, T> parser) {
    List<T> results = new ArrayList<>();
    clickHouse.rows(sql, row -> results.add(parser.apply(row)));
    return results.get(0);
  }

  private interface Narrowed<T> {
    T to(T found, Cells differing);
  }

  /**
   * The recount of the hourly activity per person.
   *
   * @param cells cells in the stored result or in the recount
   * @param unverified cells that could not be recounted
   * @param differing cells that differ from the recount
   */
  record Hours(long cells, long unverified, Cells differing) {
    AuditReport.Aggregates summary() {
      return new AuditReport.Aggregates(cells, unverified, differing.count);
    }
  }

  /**
   * The recount of v_events_by_hour.
   *
   * @param cells cells that were compared
   * @param differing cells that differ from the recount
   * @param fewer differing cells in which the view counts too few events
   */
  record View(long cells, Cells differing, Cells fewer) {
    AuditReport.Views summary() {
      return new AuditReport.Views(cells, differing.count, fewer.count);
    }
  }

  /**
   * A number of cells, with their descriptions.
   *
   * @param count the total number of cells
   * @param texts a description of each cell, up to {@link AuditQueries#MAX_CELLS} of them
   */
  record Cells(long count, Set<String> texts) {

    static Cells of(JsonNode row, int count, int texts) {
      Set<String> all = new TreeSet<>();
      row.get(texts).forEach(cell -> all.add(cell.asText()));
      return new Cells(row.get(count).asLong(), all);
    }

    boolean isComplete() {
      return count <= AuditQueries.MAX_CELLS;
    }

    Cells intersect(Cells other) {
      Set<String> both = new TreeSet<>(texts);
      both.retainAll(other.texts);
      return new Cells(both.size(), both);
    }
  }
}
