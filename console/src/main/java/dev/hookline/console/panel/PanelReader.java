package dev.hookline.console.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.console.panel.Table.Column;
import dev.hookline.schema.Explanation;
import dev.hookline.schema.Panel;
import dev.hookline.schema.Panels;
import dev.hookline.schema.Unit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Queries panels, explanations, and the events of an object. Every method throws a {@link
 * ClickHouseException} if its query fails.
 */
public record PanelReader(ClickHouseClient clickhouse, People people) {

  // Both read the table: through v_events they would merge all events of the organisation first.
  private static final String EVENTS =
      """
      SELECT event_time AS at, source, event_type, action, actor_login AS login, event_id, event_id AS payload
      FROM (
        SELECT event_time, source, event_type, action, actor_login, event_id FROM normalized_events
        WHERE org = {org:String} AND entity_id = {entity:String}
        ORDER BY version DESC LIMIT 1 BY source, event_id)
      ORDER BY at, event_id LIMIT 500
      """;
  private static final String PAYLOAD =
      """
      SELECT payload FROM normalized_events
      PREWHERE org = {org:String} AND source = {source:String} AND event_id = {event:String}
      ORDER BY version DESC LIMIT 1
      """;

  /** Runs a panel's query. */
  public Table panel(Panel panel, PanelFilter filter) {
    JsonNode result = clickhouse.query(panel.sql(), filter.parameters());
    return panel.chart() == Panel.Chart.VALUE ? values(result) : Table.of(result, filter, people);
  }

  /**
   * Runs an explanation's queries.
   *
   * @param series the column or bar of the panel; empty for all
   * @param limit max number of rows, for counted and for excluded candidates each
   */
  public ExplanationResult explain(
      Explanation explanation, PanelFilter filter, String series, int limit) {
    Map<String, String> parameters = new HashMap<>(filter.parameters());
    parameters.put("series", series);
    return ExplanationResult.of(
        explanation,
        filter.reducedTo(explanation.parameters()),
        series,
        clickhouse.query(explanation.totalSql(), parameters).at("/data/0"),
        clickhouse.query(explanation.candidatesSql(limit), parameters).path("data"));
  }

  /**
   * Returns an object's first 500 events. The column payload holds the id for {@link #payload}.
   *
   * @param entity such as {@code pull_request:1234}
   */
  public Table events(PanelFilter filter, String entity) {
    return Table.of(
        clickhouse.query(EVENTS, Map.of("org", filter.org(), "entity", entity)), filter, people);
  }

  /**
   * Returns an event's JSON; empty if there is no such event or its payload was too large to store.
   */
  public Optional<String> payload(String org, String source, String eventId) {
    JsonNode result =
        clickhouse.query(PAYLOAD, Map.of("org", org, "source", source, "event", eventId));
    return Optional.ofNullable(result.at("/data/0/payload").textValue());
  }

  private static Table values(JsonNode result) {
    List<List<Cell>> rows = new ArrayList<>();
    for (JsonNode row : result.path("data")) {
      Explanation metric = Panels.explanations().get(row.get("metric").asText());
      Unit unit = metric.unit();
      Cell value = Cell.of(row.get("value"), unit);
      rows.add(
          List.of(
              new Cell(row.get("metric"), metric.title()),
              unit == Unit.NUMBER && value.value().isNumber()
                  ? new Cell(value.value(), value.text() + " " + row.get("unit").asText())
                  : value,
              Cell.of(row.get("before"), unit),
              Cell.change(row.get("value"), row.get("before")),
              Cell.of(row.get("band"), unit),
              Cell.trend(row.get("trend"))));
    }
    return new Table(
        List.of(
            Column.text("metric"),
            Column.number("value"),
            Column.number("before"),
            Column.number("change"),
            Column.text("band"),
            Column.text("trend")),
        rows);
  }
}
