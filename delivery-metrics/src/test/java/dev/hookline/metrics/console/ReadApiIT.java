package dev.hookline.metrics.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.console.ConsoleConfig;
import dev.hookline.console.ConsoleServer;
import dev.hookline.reports.testing.TraceHistory;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.RawHttp;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Checks {@code /api/v1} against its OpenAPI description, on a console that shows personal data.
 */
class ReadApiIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String TOKEN = "a-token-that-only-reads";
  private static final String HOST = "Host: localhost";
  private static final String BEARER = "Authorization: Bearer " + TOKEN;
  private static final String FINDING =
      """
      INSERT INTO findings (org, computed_at, findings)
      SELECT 'traced', now(), [('stall', 'service', 'web', ['web'], ['core'], 0, 'deployment-frequency', true,
          now(), 'count', 3, 0, NULL, '', 'web has stalled', '', [today() - 7, today()], [3, NULL])]
      """;

  @AutoClose private static ConsoleServer console;
  private static MigratedDatabase database;
  private static int port;
  private static JsonNode openApi;

  private final Set<String> checkedSchemas = new HashSet<>();

  @BeforeAll
  static void start() throws IOException {
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    TraceHistory.addTo(database);
    UnmergedFacts.update(database.writer());
    database.writer().execute(Sql.of(FINDING));
    Map<String, Object> clickhouse =
        Map.of(
            "url",
            SERVERS.clickHouse().httpUrl(),
            "database",
            database.name(),
            "analystPassword",
            SERVERS.clickHouse().analystPassword(),
            "queryTimeout",
            "1min");
    Map<String, Object> settings =
        Map.of(
            "listen",
            "127.0.0.1:0",
            "admin",
            "http://127.0.0.1:1",
            "flink",
            "http://127.0.0.1:1",
            "password",
            "the-password-of-the-page",
            "readToken",
            TOKEN,
            "people",
            "visible",
            "clickhouse",
            clickhouse);
    console = new ConsoleServer(Settings.of(ConsoleConfig.class, settings));
    port = console.start();
    openApi = get("openapi.json");
  }

  @Test
  void everyRouteIsDescribed() {
    assertThat(console.paths())
        .filteredOn(path -> path.matches("/api/v1/(?!openapi).*"))
        .hasSameElementsAs(fields(openApi.get("paths")));
  }

  @Test
  void everyAnswerHasExactlyTheDescribedFieldsAndNamesNoPerson() throws IOException {
    String sha = database.analyst().text("SELECT max(sha) FROM v_deployments", "TSV").strip();
    String id = database.analyst().text("SELECT max(event_id) FROM v_events", "TSV").strip();
    for (String request :
        List.of(
            "dora?org=traced&service=web&repo=shop&from=60d&to=1d&tz=Europe/Berlin",
            "dora?to=2020-01-01",
            "findings?service=web",
            "services",
            "review-queue?service=web&repo=shop",
            "where?q=SHOP-1",
            "where?q=e",
            "where?q=" + id,
            "where?q=nothing-has-this",
            "where?q=" + sha)) {
      JsonNode operation = openApi.get("paths").get("/api/v1/" + URI.create(request).getPath());
      JsonNode answer = get(request);
      assertMatches(
          request, answer, operation.at("/get/responses/200/content/application~1json/schema"));
      assertThat(answer.toString()).doesNotContain("secret-author", "secret-reviewer");
    }
    assertThat(checkedSchemas).hasSameElementsAs(fields(openApi.at("/components/schemas")));
  }

  @Test
  void aMetricHasItsUnitAndIsNullIfItIsNotKnown() throws IOException {
    JsonNode metrics = get("dora").get("metrics");
    assertThat(metrics.findValuesAsText("unit"))
        .containsExactly("per week", "seconds", "share", "seconds", "share");
    assertThat(metrics.at("/1/value").asDouble()).isPositive();
    assertThat(metrics.at("/1/previous_value").isNull()).isTrue();
    JsonNode leadTime = get("dora?service=cart").at("/metrics/1");
    assertThat(leadTime.get("value").asDouble()).isLessThan(86_400);
  }

  @Test
  void theServicesAndTheReviewQueueFollowTheirFilters() throws IOException {
    JsonNode services = get("services").get("services");
    assertThat(services.findValuesAsText("name")).containsExactly("acme/hostile", "cart", "web");
    assertThat(services.at("/1/repositories").toString()).isEqualTo("[\"acme/shop\"]");
    assertThat(services.at("/1/last_deployed_at").asText()).contains("T13:00");
    assertThat(get("review-queue").findValuesAsText("pull_request")).containsExactly("acme/shop#5");
    assertThat(get("review-queue?repo=hostile").get("pull_requests")).isEmpty();
  }

  @Test
  void theTokenOpensOnlyTheReadApi() throws IOException {
    assertThat(RawHttp.get(port, "/api/v1/dora", HOST)).startsWith("401");
    assertThat(RawHttp.get(port, "/api/v1/dora", HOST, BEARER + "x")).startsWith("401");
    for (String path : List.of("/", "/api/payload", "/api/v1/../pages", "/api/v1/../../app.js")) {
      assertThat(RawHttp.get(port, path, HOST, BEARER)).as(path).startsWith("401");
    }
  }

  @Test
  void aMisspeltOrMissingParameterIsRejected() throws IOException {
    for (String request :
        List.of(
            "dora?servce=web",
            "dora?org=tracd",
            "findings?from=7d",
            "where",
            "dora?service=100%",
            "dora?service=api&service=web")) {
      assertThat(RawHttp.get(port, "/api/v1/" + request, HOST, BEARER))
          .as(request)
          .startsWith("400");
    }
  }

  /**
   * Asserts that a value matches its schema. Unlike in JSON Schema, an undescribed field also
   * fails.
   */
  private void assertMatches(String path, JsonNode value, JsonNode schema) {
    if (schema.has("$ref")) {
      String reference = schema.get("$ref").asText();
      checkedSchemas.add(reference.replaceFirst(".*/", ""));
      assertMatches(path, value, openApi.at(reference.substring(1)));
      return;
    }
    String type = value.getNodeType().name().toLowerCase(Locale.ROOT);
    assertThat(schema.get("type").toString())
        .as(path)
        .containsPattern(value.isIntegralNumber() ? "integer|number" : type);
    if (value.isObject()) {
      assertThat(fields(value))
          .as(path)
          .hasSameElementsAs(fields(schema.get("properties")))
          .hasSameElementsAs(schema.get("required").valueStream().map(JsonNode::asText).toList());
      value.forEachEntry(
          (name, field) ->
              assertMatches(path + "/" + name, field, schema.get("properties").get(name)));
    } else if (value.isArray()) {
      value.forEach(item -> assertMatches(path, item, schema.get("items")));
    } else if (value.isTextual() && schema.has("format")) {
      assertThat(Instant.parse(value.asText())).as(path).isAfter(Instant.EPOCH);
    }
  }

  private static List<String> fields(JsonNode object) {
    return object.propertyStream().map(Map.Entry::getKey).toList();
  }

  private static JsonNode get(String request) throws IOException {
    URLConnection connection =
        URI.create("http://127.0.0.1:" + port + "/api/v1/" + request).toURL().openConnection();
    connection.setRequestProperty("Authorization", "Bearer " + TOKEN);
    try (InputStream json = connection.getInputStream()) {
      return new ObjectMapper().readTree(json);
    }
  }
}
