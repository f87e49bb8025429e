package dev.hookline.reports.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.panel.PeopleVisibility;
import dev.hookline.reports.panel.ResultTable;
import java.util.List;

/** Gives the panel dora a stable shape. */
final class DoraAnswer {
  private static final int DAY = 86_400;

  private DoraAnswer() {}

  static ObjectNode read(ClickHouseClient clickhouse, PanelFilter filter) {
    ResultTable table =
        new PanelReader(clickhouse, PeopleVisibility.HIDDEN)
            .panel(Panels.all().get("dora"), filter);
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    answer.put("from", filter.from().toString());
    answer.put("to", filter.to().toString());
    answer.put("previous_from", filter.previousFrom().toString());
    boolean isOneService = !filter.service().isEmpty() && filter.team().isEmpty();
    ArrayNode metrics = answer.putArray("metrics");
    table.toJson().get("rows").forEach(row -> metrics.add(metric(row, isOneService)));
    ArrayNode warnings = answer.putArray("warnings");
    table.notes().forEach(warnings::add);
    table.warnings().forEach(warning -> warnings.add(warning.line()));
    return answer;
  }

  private static ObjectNode metric(JsonNode row, boolean isOneService) {
    String name = row.get("metric").asText();
    String unit =
        switch (Panels.explanations().get(name).unit()) {
          case NUMBER -> "per week";
          case SHARE -> "share";
          case SECONDS, WORKING_SECONDS -> "seconds";
        };
    ObjectNode metric = JsonNodeFactory.instance.objectNode().put("metric", name).put("unit", unit);
    metric.set("value", row.get("value"));
    metric.set("previous_value", row.get("before"));
    metric.set("based_on", row.get("counts"));
    metric.set("verdict", row.get("verdict"));
    boolean isInDoubt = row.get("verdict").asText().matches("worse|stalled|too little data");
    return metric.put("band", isOneService && !isInDoubt ? band(name, row.get("value")) : "");
  }

  /** Returns the deprecated band of DORA's report of 2023. */
  private static String band(String metric, JsonNode value) {
    double v = value.asDouble();
    List<Boolean> reached =
        switch (value.isNumber() ? metric : "") {
          case "deployment-frequency" -> List.of(v >= 5, v >= 1, v >= 0.23, true);
          case "lead-time" -> List.of(v < DAY, v < 7 * DAY, v < 30 * DAY, true);
          case "change-failure-rate" -> List.of(v <= 0.05, v <= 0.1, v <= 0.15, true);
          case "recovery-time" -> List.of(v < 3_600, v < DAY, v < 7 * DAY, true);
          default -> List.of();
        };
    return List.of("", "elite", "high", "medium", "low").get(reached.indexOf(true) + 1);
  }
}
