package dev.hookline.gateway.respond;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.config.Settings;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.http.GatewayServer;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.provider.api.ApiProvider;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The gateway behaves as docs/reference/openapi.yaml says. */
class OpenApiTest {

  private static final String TOKEN = "some-token";
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final Queue<WebhookRecord> published = new ConcurrentLinkedQueue<>();
  private JsonNode description;
  private GatewayServer gateway;
  private int port;

  static List<String> types() {
    return ApiProvider.EVENT_TYPES;
  }

  @BeforeEach
  void start() throws IOException {
    Path file = Checkout.root().resolve("docs/reference/openapi.yaml");
    description = new YAMLMapper().readTree(file.toFile());
    GatewayConfig config =
        Settings.of(
            GatewayConfig.class,
            Map.of(
                "listen", "127.0.0.1:0",
                "kafka", Map.of("bootstrapServers", "none:9092"),
                "limits", Map.of("requestTimeout", "19s"),
                "organisations", Map.of("acme", Map.of("secrets", Map.of("api", List.of(TOKEN))))));
    Clock clock = Clock.fixed(Instant.parse("2026-03-03T00:00:00Z"), ZoneOffset.UTC);
    ClaimService claims =
        new ClaimService(
            new InMemoryIdempotencyStore(clock, ClaimTtls.DEFAULT), () -> Optional.of("t"));
    gateway = new GatewayServer(config, claims, new Publisher(), clock, new GatewayMetrics());
    port = gateway.start();
  }

  @AfterEach
  void stop() {
    gateway.close();
  }

  @ParameterizedTest
  @MethodSource("types")
  void publishesTheExampleOnceAndOnlyWithTheToken(String type) throws Exception {
    assertThat(description.get("paths")).hasSize(types().size());
    ObjectNode body = example(type);
    HttpResponse<String> refused = post(type, "acme", "another-token", body);
    assertThat(refused.statusCode()).isEqualTo(401);
    assertThat(refused.headers().firstValue("WWW-Authenticate")).contains("Bearer");
    assertThat(post(type, "acme", "", body).statusCode()).isEqualTo(401);
    assertThat(post(type, "nobody", TOKEN, body).statusCode()).isEqualTo(404);
    assertThat(published).isEmpty();

    assertThat(post(type, "acme", TOKEN, body).statusCode()).isEqualTo(202);
    assertThat(post(type, "acme", TOKEN, body).statusCode()).isEqualTo(200);
    assertThat(published).extracting(WebhookRecord::eventType).containsExactly(type);
  }

  @ParameterizedTest
  @MethodSource("types")
  void knowsExactlyTheDescribedFields(String type) throws Exception {
    List<String> names = new ArrayList<>();
    schema(type).get("properties").fieldNames().forEachRemaining(names::add);

    assertThat(error(type, example(type).put("colour", "red")))
        .isEqualTo("field 'colour' is unknown; known: " + String.join(", ", names));
  }

  @ParameterizedTest
  @MethodSource("types")
  void enforcesTheDescribedLimitsOfEachField(String type) throws Exception {
    for (Map.Entry<String, JsonNode> field : schema(type).get("properties").properties()) {
      String name = field.getKey();
      JsonNode limits = field.getValue();
      String named = "field '" + name + "'";
      boolean required = schema(type).get("required").toString().contains('"' + name + '"');
      assertThat(error(type, example(type).putNull(name)).startsWith(named + " is missing"))
          .as(named)
          .isEqualTo(required);
      assertThat(error(type, example(type).put(name, ""))).startsWith(named);
      assertThat(error(type, example(type).put(name, 1))).startsWith(named);
      boolean isFreeText = limits.has("minLength");
      assertThat(error(type, example(type).put(name, "any text")).isEmpty())
          .as(named)
          .isEqualTo(isFreeText);
      for (JsonNode value : limits.path("enum")) {
        ObjectNode unresolved = example(type).without("resolved_at");
        assertThat(error(type, unresolved.set(name, value))).isEmpty();
      }
      if (limits.has("maxLength")) {
        String start = limits.at("/examples/0").asText();
        String longest = start + "a".repeat(limits.get("maxLength").asInt() - start.length());
        assertThat(longest).matches(limits.path("pattern").asText(".*"));
        assertThat(error(type, example(type).put(name, longest))).isEmpty();
        assertThat(error(type, example(type).put(name, longest + "a"))).startsWith(named);
      }
    }
  }

  private JsonNode schema(String type) {
    JsonNode content = description.get("paths").get(path(type)).at("/post/requestBody/content");
    return description.at(content.at("/application~1json/schema/$ref").asText().substring(1));
  }

  private static String path(String type) {
    return new ApiProvider().path("{org}", type);
  }

  private ObjectNode example(String type) {
    ObjectNode body = JSON.createObjectNode();
    for (Map.Entry<String, JsonNode> field : schema(type).get("properties").properties()) {
      body.set(field.getKey(), field.getValue().at("/examples/0"));
    }
    return body;
  }

  /** Returns the detail of the 400; empty if the report is accepted. */
  private String error(String type, JsonNode body) throws Exception {
    HttpResponse<String> response = post(type, "acme", TOKEN, body);
    assertThat(response.statusCode()).isIn(200, 202, 400);
    return JSON.readTree(response.body()).path("detail").asText();
  }

  /** Also checks that the response has the described fields. */
  private HttpResponse<String> post(String type, String org, String token, JsonNode body)
      throws Exception {
    HttpResponse<String> response =
        HTTP.send(
            HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + port + path(type).replace("{org}", org)))
                .timeout(Duration.ofMinutes(2))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    String schema = response.statusCode() < 300 ? "Receipt" : "Problem";
    assertThat(JSON.readTree(response.body()).properties())
        .extracting(Map.Entry::getKey)
        .containsExactlyElementsOf(
            () -> description.at("/components/schemas/" + schema + "/properties").fieldNames());
    return response;
  }

  private final class Publisher implements EventPublisher {
    @Override
    public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
      published.add(record);
      return CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, 0));
    }

    @Override
    public void close(Duration timeout) {
      // holds nothing
    }
  }
}
