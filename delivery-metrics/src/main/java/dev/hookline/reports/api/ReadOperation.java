package dev.hookline.reports.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactProgress;
import dev.hookline.panels.ParameterException;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.search.Search;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * An endpoint of Hookline's HTTP API for reading the metrics, which is also a tool of the MCP
 * server. The OpenAPI description defines its parameters and its response. No response contains a
 * login or a payload.
 */
public enum ReadOperation {
  DORA,
  FINDINGS,
  WHERE,
  SERVICES,
  REVIEW_QUEUE;

  private static final String SERVICE_LIST =
      """
      SELECT count() OVER () AS total, service AS name, arraySort(groupUniqArrayIf(team, team <> '')) AS teams,
        arraySort(groupUniqArrayIf(repo_name, repo_name <> '')) AS repositories, max(at) AS last_deployed_at
      FROM (
        SELECT service, team, if(source = 'jira', '', repo_name) AS repo_name, NULL AS at FROM v_services WHERE org = {org:String}
        UNION ALL
        SELECT service, '', '', if(counted, succeeded_at, NULL) FROM v_deployments WHERE org = {org:String} AND service <> '')
      GROUP BY service HAVING {team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String})
      ORDER BY name LIMIT 1000
      """;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final JsonNode OPEN_API = loadOpenApi();

  /** Returns the OpenAPI description of all operations. */
  public static JsonNode openApi() {
    return OPEN_API.deepCopy();
  }

  /** Returns the name of this operation, such as {@code review-queue}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the URL path at which the console serves this operation. */
  public String path() {
    return "/api/v1/" + id();
  }

  public String description() {
    return definition().get("description").asText();
  }

  /** Returns the OpenAPI definitions of this operation's parameters, keyed by name. */
  public Map<String, JsonNode> parameters() {
    Map<String, JsonNode> parameters = new LinkedHashMap<>();
    for (JsonNode reference : definition().get("parameters")) {
      JsonNode parameter = OPEN_API.at(reference.get("$ref").asText().substring(1));
      parameters.put(parameter.get("name").asText(), parameter.deepCopy());
    }
    return parameters;
  }

  /**
   * Runs this operation and returns its JSON response.
   *
   * @throws dev.hookline.panels.ParameterException if a parameter is invalid or unknown. Unknown
   *     parameters are rejected so that a misspelt filter does not return the numbers of the whole
   *     organisation
   * @throws dev.hookline.clients.clickhouse.ClickHouseException if a query fails
   */
  public ObjectNode answer(ClickHouseClient clickhouse, Map<String, String> arguments) {
    arguments
        .keySet()
        .forEach(name -> ParameterException.requireKnown("parameter", name, parameters().keySet()));
    NameLookup names = new NameLookup(clickhouse);
    if (!arguments.getOrDefault("org", "").isEmpty()) {
      ParameterException.requireKnown("org", arguments.get("org"), names.organisations());
    }
    Instant now = Instant.now();
    PanelFilter filter = PanelFilter.parse(arguments, names, now);
    String org = filter.org();
    FactProgress.Reading facts = new FactProgress(clickhouse).read().of(org);
    ObjectNode answer =
        switch (this) {
          case DORA -> DoraAnswer.read(clickhouse, filter);
          case FINDINGS -> FindingsAnswer.read(clickhouse, org, filter.service(), filter.team());
          case SERVICES -> services(clickhouse, filter);
          case REVIEW_QUEUE -> reviewQueue(clickhouse, filter);
          case WHERE ->
              JSON.valueToTree(
                  Search.find(
                      clickhouse, org, arguments.getOrDefault("q", ""), filter.zone(), now));
        };
    ArrayNode warnings = answer.withArrayProperty("warnings");
    facts.warnings().forEach(warnings::add);
    return answer.put("org", org);
  }

  private static ObjectNode services(ClickHouseClient clickhouse, PanelFilter filter) {
    ArrayNode rows = JSON.createArrayNode();
    clickhouse.forEachRow(filter.bind(SERVICE_LIST), rows::add);
    long total = rows.at("/0/total").asLong();
    rows.forEach(row -> ((ObjectNode) row).remove("total"));
    return JSON.createObjectNode().put("total", total).set("services", rows);
  }

  private static ObjectNode reviewQueue(ClickHouseClient clickhouse, PanelFilter filter) {
    PanelReader reader = new PanelReader(clickhouse, PeopleVisibility.HIDDEN);
    JsonNode table = reader.panel(Panels.all().get("waiting-for-review"), filter).toJson();
    table.get("rows").forEach(row -> ((ObjectNode) row).remove("link"));
    ObjectNode answer = JSON.createObjectNode().set("pull_requests", table.get("rows"));
    return answer.set("warnings", table.get("notes"));
  }

  private JsonNode definition() {
    return OPEN_API.get("paths").get(path()).get("get");
  }

  private static JsonNode loadOpenApi() {
    try (InputStream yaml = ReadOperation.class.getResourceAsStream("/read-api.yaml")) {
      return new YAMLMapper().readTree(yaml);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
