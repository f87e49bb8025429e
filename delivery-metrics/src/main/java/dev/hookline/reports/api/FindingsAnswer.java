package dev.hookline.reports.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.Map;

/** Reads the stored findings (shifts in a metric, stalls and CI problems) as JSON. */
public final class FindingsAnswer {
  private static final String FINDINGS =
      """
      SELECT * EXCEPT (org, computed_at) FROM v_findings
      WHERE org = {org:String}
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams) AND notEmpty(services), ['no team'], teams), {team:String}))
      ORDER BY position
      """;

  private static final String SERIES =
      """
      SELECT
        (SELECT maxOrNull(computed_at) FROM findings WHERE org = {org:String}) AS computed_at,
        countIf(verdict <> 'too little data') AS tested_series,
        countIf(verdict = 'too little data') AS series_with_too_little_data
      FROM internal_series
      WHERE org = {org:String}
        AND ({service:String} = '' OR (subject_kind, subject) = ('service', {service:String}))
        AND ({team:String} = '' OR team = {team:String})
      """;

  private FindingsAnswer() {}

  /**
   * Returns the rows of {@code v_findings}, and how many time series were tested for a shift or had
   * too little data for the test. An empty service or team means no filter.
   */
  public static ObjectNode read(
      ClickHouseClient clickhouse, String org, String service, String team) {
    Map<String, String> filter = Map.of("org", org, "service", service, "team", team);
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    clickhouse.forEachRow(Sql.of(SERIES).bindAll(filter), result::setAll);
    ArrayNode findings = result.putArray("findings");
    clickhouse.forEachRow(Sql.of(FINDINGS).bindAll(filter), findings::add);
    return result;
  }
}
