package dev.hookline.reports.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.PanelResult;
import dev.hookline.reports.panel.Panels;

/** Converts the result of the {@code dora} panel into the stable JSON format of the read API. */
final class DoraAnswer {

  private DoraAnswer() {}

  static ObjectNode read(ClickHouseClient clickhouse, PanelFilter filter) {
    PanelResult result =
        new PanelReader(clickhouse, PeopleVisibility.HIDDEN)
            .panelWithWarnings(Panels.all().get("dora"), filter);
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    answer.put("from", filter.from().toString());
    answer.put("to", filter.to().toString());
    answer.put("previous_from", filter.range().previousFrom().toString());
    ArrayNode metrics = answer.putArray("metrics");
    result.table().toJson().get("rows").forEach(row -> metrics.add(metric(row)));
    ArrayNode warnings = answer.putArray("warnings");
    result.table().notes().forEach(warnings::add);
    result.warnings().forEach(warning -> warnings.add(warning.line()));
    return answer;
  }

  private static ObjectNode metric(JsonNode row) {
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
    return metric;
  }
}
