package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.Explanation;
import dev.hookline.schema.Panel;
import dev.hookline.schema.Panels;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Queries panels, explanations, and the events of an object. Every method throws a {@link
 * ClickHouseException} if its query fails.
 */
public record PanelReader(ClickHouseClient clickhouse, PeopleVisibility people) {

  // Both read unmerged rows: v_events would merge all events of the organisation first.
  private static final String EVENTS =
      """
      SELECT event_time AS at, source, event_type, action, actor_login AS login, event_id, event_id AS payload
      FROM (
        SELECT event_time, source, event_type, action, actor_login, event_id FROM internal_events_unmerged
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
  public ResultTable panel(Panel panel, PanelFilter filter) {
    boolean isOfGroups = panel.sql().contains("internal_dora_groups");
    PanelFilter used = isOfGroups ? filter.withMaxPeriods(DoraTable.MAX_PERIODS) : filter;
    JsonNode result = clickhouse.query(panel.sql(), used.parameters());
    Instant now = Instant.now();
    ResultTable table;
    if (isOfGroups) {
      table = DoraTable.of(result.at("/meta/0/name").asText(), result.path("data"), used, now);
    } else if (panel.name().equals("dora")) {
      table = new DoraSummary(result.path("data"), used, now).table();
    } else if (panel.chart() == Panel.Chart.VALUE) {
      table = new Headlines(result, used, now).table();
    } else {
      table = ResultTable.of(result, used, people);
    }
    boolean running = panel.parameters().contains("period") && used.isRunning(now);
    return new ResultTable(table.columns(), table.rows(), table.notes(), running);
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
    Map<String, String> parameters = new HashMap<>(filter.parameters());
    parameters.put("series", series);
    ExplanationResult result =
        ExplanationResult.of(
            explanation,
            filter.reducedTo(explanation.parameters()),
            series,
            clickhouse.query(explanation.totalSql(), parameters).at("/data/0"),
            clickhouse.query(explanation.candidatesSql(limit), parameters).path("data"));
    boolean isDora =
        Arrays.stream(DoraMetric.values()).anyMatch(one -> one.explanation().equals(explanation));
    return isDora && series.isEmpty() ? dora(filter).qualify(explanation.metric(), result) : result;
  }

  /**
   * Returns an object's first 500 events. The column payload holds the id for {@link #payload}.
   *
   * @param entity such as {@code pull_request:1234}
   */
  public ResultTable events(PanelFilter filter, String entity) {
    return ResultTable.of(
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

  private DoraSummary dora(PanelFilter filter) {
    return new DoraSummary(
        clickhouse.query(Panels.all().get("dora").sql(), filter.parameters()).path("data"),
        filter,
        Instant.now());
  }
}
