package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.console.panel.Cell;
import dev.hookline.console.panel.PanelFilter;
import dev.hookline.console.panel.PanelReader;
import dev.hookline.console.panel.People;
import dev.hookline.console.panel.Table;
import dev.hookline.schema.Panel;
import dev.hookline.schema.Panels;
import dev.hookline.schema.RefreshableViews;
import dev.hookline.schema.Unit;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How an organisation delivers: the DORA metrics by week, and where its changes wait.
 *
 * @param filter what was asked for
 * @param weeks the panel's answer
 * @param leadTime means over all changes, in seconds; each null without one
 */
record DeliveryFigures(PanelFilter filter, Table weeks, JsonNode leadTime) {

  private static final Panel BY_WEEK = Panels.all().get("dora-over-time");
  private static final ZoneId UTC = ZoneId.of("UTC");
  private static final int FULL_WEEKS = 3;

  /** The parts of the lead time, each with what ends it. */
  private static final Map<String, String> PARTS = new LinkedHashMap<>();

  static {
    PARTS.put("coding", "it was ready for a review");
    PARTS.put("pickup", "the first review");
    PARTS.put("review", "the merge");
    PARTS.put("deploy", "it was in production");
  }

  private static final String LEAD_TIME =
      """
      SELECT avg(coding_seconds) AS coding, avg(pickup_seconds) AS pickup, avg(review_seconds) AS review,
        avg(deploy_seconds) AS deploy, avg(lead_seconds) AS total
      FROM v_pull_requests
      WHERE org = {org:String} AND counted
        AND deployed_at >= {from:DateTime64(3, 'UTC')} AND deployed_at < {to:DateTime64(3, 'UTC')}
      """;

  /** Refreshes the views, and reads the current week and the three before it. */
  static DeliveryFigures read(Installation target, String org) {
    target.writer().ifPresent(writer -> refresh(writer, target.clickhouse().database()));
    Instant now = Instant.now();
    Instant from =
        LocalDate.ofInstant(now, UTC)
            .with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY))
            .minusWeeks(FULL_WEEKS)
            .atStartOfDay(UTC)
            .toInstant();
    PanelFilter filter = new PanelFilter(org, "", 0, "", from, now, "week", UTC);
    ClickHouseClient analyst = target.analyst();
    return new DeliveryFigures(
        filter,
        new PanelReader(analyst, People.HIDDEN).panel(BY_WEEK, filter),
        analyst.query(LEAD_TIME, filter.parameters()).at("/data/0"));
  }

  private static void refresh(ClickHouseClient writer, String database) {
    RefreshableViews.refresh(database).forEach(statement -> writer.text(statement, "TSV"));
  }

  void into(ObjectNode json) {
    ArrayNode rows = json.putArray("weeks");
    for (List<Cell> week : weeks.rows()) {
      ObjectNode row = rows.addObject();
      for (int i = 0; i < week.size(); i++) {
        row.set(weeks.columns().get(i).name(), week.get(i).value());
      }
    }
    json.set("lead_time_seconds", leadTime);
  }

  /** Prints both for people. */
  void show(Terminal terminal) {
    terminal.print(BY_WEEK.title() + " · " + filter);
    terminal.print(TextTable.of(weeks));
    if (leadTime.path("total").isNull()) {
      return;
    }
    terminal.print("");
    terminal.print("On average a change took " + text("total") + " from its first commit:");
    PARTS.forEach(
        (part, end) -> terminal.print("  %s  %11s  until %s".formatted(part, text(part), end)));
  }

  private String text(String part) {
    return Cell.number(leadTime.path(part).asDouble(), Unit.SECONDS);
  }
}
