package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.Cell;
import dev.hookline.panels.EventLog;
import dev.hookline.panels.Panel;
import dev.hookline.panels.ParameterException;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultTable;
import dev.hookline.panels.ResultTable.Column;
import dev.hookline.panels.SqlEditor;
import dev.hookline.reports.panel.WarningReader.Warning;
import dev.hookline.reports.query.AsyncQuery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs the queries of panels and explanations, and lists the events about an object such as a pull
 * request. A failed query throws a {@link dev.hookline.clients.clickhouse.ClickHouseException}.
 */
public record PanelReader(ClickHouseClient clickhouse, PeopleVisibility people) {

  /** The limit with which {@link #explain} lists every candidate, or else fails. */
  public static final int ALL_ROWS = Integer.MAX_VALUE;

  private static final int MAX_EVENTS = 500;

  // This query reads unmerged rows: v_events would merge all events of the organisation first.
  private static final String EVENTS =
      """
      SELECT event_time AS at, source, event_type, action, actor_login AS login, event_id, event_id AS payload
      FROM (
        SELECT event_time, source, event_type, action, actor_login, event_id FROM internal_events_unmerged
        WHERE org = {org:String} AND entity_id = {entity:String}
        ORDER BY version DESC LIMIT 1 BY source, event_id)
      ORDER BY at, event_id LIMIT {limit:UInt32}
      """;

  /** Runs a panel's query, and reads its warnings if the panel shows them. */
  public PanelResult panelWithWarnings(Panel panel, PanelFilter filter) {
    // The warnings of a page are shown on the panel with its headline numbers.
    Supplier<List<Warning>> warnings =
        panel.chart().equals(Panels.VALUE_CHART) || panel.has("warnings", "shown")
            ? AsyncQuery.start(() -> warnings(panel, filter))::get
            : List::of;
    return new PanelResult(panel(panel, filter), warnings.get());
  }

  /** Runs a panel's query, and formats the result as a table. */
  public ResultTable panel(Panel panel, PanelFilter requested) {
    PanelFilter filter = applied(panel, requested);
    JsonNode result = clickhouse.query(filter.bind(panel.sql()));
    JsonNode data = result.path("data");
    Instant now = Instant.now();
    ResultTable table;
    if (panel.has("result", "dora-table")) {
      String kind = result.at("/meta/0/name").asText();
      table =
          new DoraTable(kind, filter, now).table(data, new VerdictLookup(clickhouse, filter, kind));
      if (kind.equals("team")) {
        List<String> notes = new SourceWarningReader(clickhouse, filter).teamNotes();
        table = new ResultTable(table.columns(), table.rows(), notes);
      }
    } else if (panel.has("result", "dora-summary")) {
      table = DoraSummary.of(data, filter, now).table(VerdictLookup.ofFilter(clickhouse, filter));
    } else if (panel.chart().equals(Panels.VALUE_CHART)) {
      table =
          new HeadlineTable(data, filter, now).table(VerdictLookup.ofFilter(clickhouse, filter));
    } else {
      table = relabelled(ResultTable.of(result, filter.range(), people));
    }
    return table.withRunning(panel.isRunning(filter.range(), now));
  }

  /** Returns the query that {@link #panel} runs, as the SQL editor shows it. */
  public static String editorQuery(Panel panel, PanelFilter requested) {
    PanelFilter filter = applied(panel, requested);
    return SqlEditor.query(
        panel.title() + ": " + filter.reducedTo(panel.parameters()), filter.bind(panel.sql()));
  }

  private static PanelFilter applied(Panel panel, PanelFilter requested) {
    return panel.has("result", "dora-table")
        ? requested.withMaxPeriods(DoraTable.MAX_PERIODS)
        : requested;
  }

  private static ResultTable relabelled(ResultTable table) {
    List<Column> columns = new ArrayList<>();
    for (Column column : table.columns()) {
      String label = column.name().endsWith("_counts") ? "based on" : column.label();
      label = column.name().equals("pickup_seconds") ? "wait for the first review" : label;
      columns.add(new Column(column.name(), label, column.unit()));
    }
    return new ResultTable(columns, table.rows(), table.notes());
  }

  /**
   * Returns warnings that the numbers on the panel's page may be wrong, for example because an
   * environment is not classified.
   */
  public List<Warning> warnings(Panel panel, PanelFilter filter) {
    return WarningReader.read(clickhouse, panel.page(), filter.reducedTo(panel.parameters()));
  }

  /**
   * Returns notes on the data that the DORA metrics lack, and how to supply it. If changes were
   * imported from git, a note also says that the real lead time may be longer.
   */
  public List<String> notes(PanelFilter filter) {
    return dora(filter).notes();
  }

  /**
   * Returns a metric's value together with the objects that were counted or excluded.
   *
   * @param series the selected column or bar of the panel; empty for all
   * @param limit the maximum number of rows, applied separately to counted and excluded candidates
   * @throws ParameterException if the limit is {@link #ALL_ROWS}, and there are more than {@link
   *     ClickHouseClient#MAX_ROWS}
   */
  public ExplanationResult explain(
      Explanation explanation, PanelFilter filter, String series, int limit) {
    JsonNode total =
        clickhouse.query(filter.bind(explanation.totalSql()).bind("series", series)).at("/data/0");
    long rows = total.path("all_rows").asLong();
    if (limit == ALL_ROWS && rows > ClickHouseClient.MAX_ROWS) {
      throw new ParameterException(
          "The list has %s, and the limit is %s. Choose a shorter time range or a filter, or use \"Open in SQL\" on the web page."
              .formatted(Cell.count(rows, "row"), Cell.count(ClickHouseClient.MAX_ROWS, "row")));
    }
    Sql candidates =
        filter.bind(explanation.candidatesSql()).bind("series", series).bind("limit", limit);
    ExplanationResult result =
        ExplanationResult.of(
            explanation,
            filter.reducedTo(explanation.parameters()),
            series,
            total,
            clickhouse.query(candidates).path("data"));
    return DoraMetric.of(explanation)
        .filter(metric -> series.isEmpty())
        .map(metric -> dora(filter).align(metric, result))
        .orElse(result);
  }

  /**
   * Returns the first 500 events about an object. The {@code payload} column holds only the event
   * id, which can be passed to {@link EventLog#payload}.
   *
   * @param entity such as {@code pull_request:1234}
   */
  public ResultTable events(PanelFilter filter, String entity) {
    Sql query = Sql.of(EVENTS).bind("org", filter.org()).bind("entity", entity);
    ResultTable table =
        ResultTable.of(
            clickhouse.query(query.bind("limit", MAX_EVENTS + 1)), filter.range(), people);
    return table.rows().size() <= MAX_EVENTS
        ? table
        : new ResultTable(
            table.columns(),
            table.rows().subList(0, MAX_EVENTS),
            List.of("Only the first " + MAX_EVENTS + " events are listed; v_events has all."));
  }

  private DoraSummary dora(PanelFilter filter) {
    JsonNode rows = clickhouse.query(filter.bind(Panels.all().get("dora").sql())).path("data");
    return DoraSummary.of(rows, filter, Instant.now());
  }
}
