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
 * The data and the catalog from which each {@link AssumptionList} is made.
 *
 * @param catalog what the applied document means
 */
record AssumptionSource(
    ClickHouseClient clickhouse, PanelFilter filter, Catalog catalog, CatalogDocument applied) {

  /** Enough for ten workflows in each of 500 repositories. */
  static final int MAX_ROWS = 5_000;

  static AssumptionSource read(ClickHouseClient clickhouse, PanelFilter filter) {
    CatalogDocument applied =
        CatalogDocument.read(filter.org(), StoredCatalog.document(clickhouse, filter.org()));
    Catalog catalog = StoredCatalog.withCurrentNames(clickhouse, filter.org(), applied.catalog());
    return new AssumptionSource(clickhouse, filter, catalog, applied);
  }

  /** Binds the filter, and the parameter {@code limit}. */
  Sql bind(String query) {
    return filter.bind(query).bind("limit", MAX_ROWS);
  }

  List<ResultRow> rows(Sql query) {
    return ResultRow.query(clickhouse, query);
  }

  /** Lists an assumption for each row of a query. */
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
