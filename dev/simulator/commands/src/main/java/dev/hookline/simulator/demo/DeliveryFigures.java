package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.progress.FactProgress;
import dev.hookline.findings.FindingStore;
import dev.hookline.reports.panel.Cell;
import dev.hookline.reports.panel.ColumnUnit;
import dev.hookline.reports.panel.Panel;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.panel.PeopleVisibility;
import dev.hookline.reports.panel.ResultTable;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An organisation's DORA metrics by week, and the stages of its lead time.
 *
 * @param leadTime the mean of each stage in seconds; JSON null without changes
 */
record DeliveryFigures(PanelFilter filter, ResultTable weeks, JsonNode leadTime) {

  private static final Panel BY_WEEK = Panels.all().get("dora");
  private static final ZoneId UTC = ZoneId.of("UTC");
  private static final int FULL_WEEKS = 3;
  private static final Duration FACTS_TIMEOUT = Duration.ofMinutes(5);

  /** The stages of the lead time, each with the event that ends it. */
  private static final Map<String, String> STAGES = new LinkedHashMap<>();

  static {
    STAGES.put("coding", "it was ready for a review");
    STAGES.put("pickup", "the first review");
    STAGES.put("review", "the merge");
    STAGES.put("deploy", "it was in production");
  }

  private static final String LEAD_TIME =
      """
      SELECT avg(coding_seconds) AS coding, avg(pickup_seconds) AS pickup, avg(review_seconds) AS review,
        avg(deploy_seconds) AS deploy, avg(lead_seconds) AS total
      FROM v_changes
      WHERE org = {org:String} AND counted
        AND deployed_at >= {from:DateTime64(3, 'UTC')} AND deployed_at < {to:DateTime64(3, 'UTC')}
      """;

  /** Waits for the facts, and reads the current week and the three previous weeks. */
  static DeliveryFigures read(Installation installation, String org) {
    awaitFacts(installation, org);
    Instant now = Instant.now();
    Instant from =
        LocalDate.ofInstant(now, UTC)
            .with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY))
            .minusWeeks(FULL_WEEKS)
            .atStartOfDay(UTC)
            .toInstant();
    PanelFilter filter = PanelFilter.of(org, from, now);
    ClickHouseClient analyst = installation.analyst();
    return new DeliveryFigures(
        filter,
        new PanelReader(analyst, PeopleVisibility.HIDDEN).panel(BY_WEEK, filter),
        analyst
            .query(Sql.of(LEAD_TIME).bind("org", org).bind("from", from).bind("to", now))
            .at("/data/0"));
  }

  /**
   * Waits until the facts include all objects that are stored now, and updates the findings of an
   * organisation.
   */
  static void awaitFacts(Installation installation, String org) {
    FactProgress facts = new FactProgress(installation.analyst());
    Instant now = facts.read().now();
    FactProgress.Reading reading =
        facts.await(FactProgress.ALL, now, FACTS_TIMEOUT, Sleeper.SYSTEM);
    if (!reading.includes(now)) {
      throw HooklineException.error(reading.describe() + " " + FactProgress.ADVICE);
    }
    installation.writer().ifPresent(writer -> new FindingStore(writer).update(org, reading.now()));
  }

  ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode rows = json.putArray("weeks");
    for (List<Cell> week : weeks.rows()) {
      ObjectNode row = rows.addObject();
      for (int i = 0; i < week.size(); i++) {
        row.set(weeks.columns().get(i).name(), week.get(i).value());
      }
    }
    return json.set("lead_time_seconds", leadTime);
  }

  void show(Terminal terminal) {
    terminal.print(BY_WEEK.title() + " · " + filter);
    terminal.print(TextTable.of(weeks));
    if (leadTime.path("total").isNull()) {
      return;
    }
    terminal.print("");
    terminal.print("On average a change took " + text("total") + " from its first commit:");
    STAGES.forEach(
        (stage, end) -> terminal.print("  %s  %11s  until %s".formatted(stage, text(stage), end)));
  }

  private String text(String stage) {
    return Cell.number(leadTime.path(stage).asDouble(), ColumnUnit.SECONDS);
  }
}
