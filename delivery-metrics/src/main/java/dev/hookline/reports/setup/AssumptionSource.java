package dev.hookline.reports.setup;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.factstore.StoredCatalog;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.panel.PanelFilter;
import java.util.List;
import java.util.function.Function;

/**
 * Runs the queries behind each {@link AssumptionList}, and provides the organisation's current
 * catalog.
 *
 * @param catalog the organisation's current catalog in parsed form, with the defaults filled in
 */
record AssumptionSource(
    ClickHouseClient clickhouse, PanelFilter filter, Catalog catalog, CatalogDocument applied) {

  /** The row limit of each query, which is enough for ten workflows in each of 500 repositories. */
  static final int MAX_ROWS = 5_000;

  static AssumptionSource read(ClickHouseClient clickhouse, PanelFilter filter) {
    CatalogDocument applied =
        CatalogDocument.read(filter.org(), StoredCatalog.document(clickhouse, filter.org()));
    Catalog catalog = StoredCatalog.withCurrentNames(clickhouse, filter.org(), applied.catalog());
    return new AssumptionSource(clickhouse, filter, catalog, applied);
  }

  /**
   * Binds the page's filter (such as the organisation and the time range) to a query, and {@link
   * #MAX_ROWS} as its {@code limit} parameter.
   */
  Sql bind(String query) {
    return filter.bind(query).bind("limit", MAX_ROWS);
  }

  List<ResultRow> rows(Sql query) {
    return ResultRow.query(clickhouse, query);
  }

  /** Runs a query, and returns a list with one assumption for each row. */
  AssumptionList list(
      String id,
      String title,
      String about,
      Sql query,
      Function<ResultRow, Assumption> assumption) {
    List<ResultRow> rows = rows(query);
    return AssumptionList.of(id, title, about, rows.stream().map(assumption).toList(), rows);
  }

  CatalogEditor editor() {
    return new CatalogEditor(applied);
  }
}
