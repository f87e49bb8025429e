package dev.hookline.reports.panel;

import static java.time.temporal.ChronoUnit.DAYS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.reports.panel.Warnings.Warning;
import dev.hookline.reports.query.AsyncQuery;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Queries panels, explanations, and the events of an object. Every method throws a {@link
 * dev.hookline.clients.clickhouse.ClickHouseException} if its query fails.
 */
public record PanelReader(ClickHouseClient clickhouse, PeopleVisibility people) {

  // These queries read unmerged rows: v_events would merge all events of the organisation first.
  private static final String EVENTS =
      """
      SELECT event_time AS at, source, event_type, action, actor_login AS login, event_id, event_id AS payload
      FROM (
        SELECT event_time, source, event_type, action, actor_login, event_id FROM internal_events_unmerged
        WHERE org = {org:String} AND entity_id = {entity:String}
        ORDER BY version DESC LIMIT 1 BY source, event_id)
      ORDER BY at, event_id LIMIT 500
      """;
  private static final String LATEST_EVENTS =
      """
      SELECT formatDateTime(received_at, '%F %T', {tz:String}) AS received, source, event_type, action,
        if(delivery_id = '', event_id, delivery_id) AS id, concat('event:', source, ':', event_id) AS id_link
      FROM (
        SELECT received_at, source, event_type, leftUTF8(action, 100) AS action, event_id, delivery_id
        FROM internal_events_unmerged
        WHERE org = {org:String} AND received_at >= {since:DateTime64(3, 'UTC')}
          AND ({source:String} = '' OR source = {source:String}) AND ({type:String} = '' OR event_type = {type:String})
        ORDER BY received_at DESC LIMIT 1000)
      ORDER BY received_at DESC, event_id LIMIT 1 BY source, event_id LIMIT {limit:UInt32}
      """;
  private static final int MAX_LATEST_EVENTS = 100;
  private static final String PAYLOAD =
      """
      SELECT payload FROM normalized_events
      PREWHERE org = {org:String} AND source = {source:String} AND event_id = {event:String}
      ORDER BY version DESC LIMIT 1
      """;

  /** Runs a panel's query. */
  public ResultTable panel(Panel panel, PanelFilter requested) {
    boolean isDoraTable = panel.sql().contains("internal_dora_groups");
    PanelFilter filter = isDoraTable ? requested.withMaxPeriods(DoraTable.MAX_PERIODS) : requested;
    // The warnings of a page stand beside its first numbers.
    Supplier<List<Warning>> warnings =
        panel.chart() == Panel.Chart.VALUE || panel.name().equals("services")
            ? AsyncQuery.start(() -> warnings(panel, filter))::get
            : List::of;
    JsonNode result = clickhouse.query(filter.bind(panel.sql()));
    JsonNode data = result.path("data");
    Instant now = Instant.now();
    ResultTable table;
    if (isDoraTable) {
      String kind = result.at("/meta/0/name").asText();
      table = new DoraTable(kind, filter, now).table(data, new Verdicts(clickhouse, filter, kind));
      if (kind.equals("team")) {
        List<String> notes = new SourceWarnings(clickhouse, filter).teamNotes();
        table = new ResultTable(table.columns(), table.rows(), notes);
      }
    } else if (panel.name().equals("dora")) {
      table = DoraSummary.of(data, filter, now).table(Verdicts.ofFilter(clickhouse, filter));
    } else if (panel.chart() == Panel.Chart.VALUE) {
      table = new Headlines(data, filter, now).table(Verdicts.ofFilter(clickhouse, filter));
    } else {
      table = ResultTable.of(result, filter, people);
    }
    boolean running = panel.parameters().contains("period") && filter.isRunning(now);
    return new ResultTable(table.columns(), table.rows(), table.notes(), running, warnings.get());
  }

  /** Returns the assumptions that could make the numbers on the page of a panel wrong. */
  public List<Warning> warnings(Panel panel, PanelFilter filter) {
    return Warnings.read(clickhouse, panel.page(), filter.reducedTo(panel.parameters()));
  }

  /** Returns which data the DORA metrics lack, and how to supply it; empty if they lack none. */
  public List<String> notes(PanelFilter filter) {
    return dora(filter).notes();
  }

  /**
   * Runs an explanation's queries.
   *
   * @param series the column or bar of the panel; empty for all
   * @param limit max number of rows, for counted and for excluded candidates each
   */
  public ExplanationResult explain(
      Explanation explanation, PanelFilter filter, String series, int limit) {
    Sql total = filter.bind(explanation.totalSql()).bind("series", series);
    Sql candidates =
        filter.bind(explanation.candidatesSql()).bind("series", series).bind("limit", limit);
    ExplanationResult result =
        ExplanationResult.of(
            explanation,
            filter.reducedTo(explanation.parameters()),
            series,
            clickhouse.query(total).at("/data/0"),
            clickhouse.query(candidates).path("data"));
    return DoraMetric.of(explanation)
        .filter(metric -> series.isEmpty())
        .map(metric -> dora(filter).align(metric, result))
        .orElse(result);
  }

  /**
   * Returns an object's first 500 events. The column payload holds the id for {@link #payload}.
   *
   * @param entity such as {@code pull_request:1234}
   */
  public ResultTable events(PanelFilter filter, String entity) {
    Sql query = Sql.of(EVENTS).bind("org", filter.org()).bind("entity", entity);
    return ResultTable.of(clickhouse.query(query), filter, people);
  }

  /**
   * Returns the 100 events that were received last, whatever the filter's range is. The table is
   * not sorted by the time of receipt, so it first tries short spans, which a skip index finds. An
   * empty source or type selects all.
   */
  public ResultTable latestEvents(PanelFilter filter, String source, String type, Instant now) {
    Sql query = filter.bind(LATEST_EVENTS).bind("source", source).bind("type", type);
    JsonNode result = MissingNode.getInstance();
    for (Instant since : List.of(now.minus(1, DAYS), now.minus(30, DAYS), Instant.EPOCH)) {
      if (result.path("data").size() < MAX_LATEST_EVENTS) {
        result = clickhouse.query(query.bind("since", since).bind("limit", MAX_LATEST_EVENTS));
      }
    }
    return ResultTable.of(result, filter, people);
  }

  /**
   * Returns an event's JSON; empty if there is no such event or its payload was too large to store.
   */
  public Optional<String> payload(String org, String source, String eventId) {
    Sql query = Sql.of(PAYLOAD).bind("org", org).bind("source", source).bind("event", eventId);
    return Optional.ofNullable(clickhouse.query(query).at("/data/0/payload").textValue());
  }

  private DoraSummary dora(PanelFilter filter) {
    JsonNode rows = clickhouse.query(filter.bind(Panels.all().get("dora").sql())).path("data");
    return DoraSummary.of(rows, filter, Instant.now());
  }
}
