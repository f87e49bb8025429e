package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.config.Secret;
import dev.hookline.config.Settings;
import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.WebhookSecret;
import dev.hookline.testsupport.docs.Checkout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends each sender's requests over HTTP, and follows them to the job's events. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SenderVectorsTest implements EventPublisher {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String DUPLICATE = "no second row, no reject";
  private static final String CONFLICT = "reject identity_conflict";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Queue<WebhookRecord> published = new ConcurrentLinkedQueue<>();
  private final Map<EventIdentity, String> firstHashes = new ConcurrentHashMap<>();
  private final List<JsonNode> vectors = new ArrayList<>();
  private Map<String, SourceDescription> descriptions;
  private GatewayServer gateway;
  private int port;
  private volatile Instant now = Instant.EPOCH;

  @BeforeAll
  void start() throws IOException {
    Path directory =
        Checkout.root().resolve("ingest-gateway/src/test/resources/dev/hookline/gateway/http");
    for (String file : List.of("senders.json", "more-senders.json")) {
      JSON.readTree(directory.resolve(file).toFile()).get("vectors").forEach(vectors::add);
    }
    descriptions =
        Settings.load(directory.resolve("more-senders.yaml"), CustomSources.Shipped.class, Map.of())
            .sources();
    InstantSource time = () -> now;
    Clock clock = time.withZone(ZoneOffset.UTC);
    ClaimService claims =
        new ClaimService(
            new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT),
            () -> Optional.of("t"));
    gateway =
        new GatewayServer(Configs.inMemory("none:9092"), claims, this, clock, new GatewayMetrics());
    port = gateway.start();
  }

  @AfterAll
  void stop() {
    gateway.close();
  }

  Set<String> sources() {
    Set<String> sources = new TreeSet<>(CustomSources.shipped().keySet());
    vectors.forEach(vector -> sources.add(vector.get("source").asText()));
    return sources;
  }

  @ParameterizedTest
  @MethodSource("sources")
  void eachRequestHasItsOutcome(String source) throws Exception {
    List<JsonNode> requests =
        vectors.stream().filter(vector -> vector.get("source").asText().equals(source)).toList();
    assertThat(requests).hasSizeGreaterThan(1);
    published.clear();
    for (JsonNode vector : requests) {
      // A handshake must be answered with the secret that matches.
      List<WebhookSecret> secrets =
          WebhookSecret.listOf(
              new Secret("a".repeat(32)), new Secret(vector.get("secret").asText()));
      gateway
          .organisations()
          .replace(
              Map.of(
                  "acme",
                  new OrganisationConfig(Map.of(source, secrets), descriptions, Optional.empty())));
      now = Instant.parse(vector.get("receivedAt").asText());
      assertOutcome(vector.get("case").asText(), vector.get("expect"), send(source, vector));
    }
  }

  private HttpResponse<String> send(String source, JsonNode vector) throws Exception {
    byte[] body =
        vector.has("bodyBase64")
            ? Base64.getDecoder().decode(vector.get("bodyBase64").asText())
            : vector.path("body").asText().getBytes(UTF_8);
    if (vector.has("inflateOnceBeforeSending")) {
      try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
        body = in.readAllBytes();
      }
    }
    String url =
        "http://127.0.0.1:%d/webhooks/%s/%s%s?%s"
            .formatted(
                port,
                source,
                vector.path("org").asText("acme"),
                vector.path("pathSuffix").asText(),
                vector.path("query").asText());
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(Duration.ofMinutes(2))
            .method(
                vector.path("method").asText("POST"), HttpRequest.BodyPublishers.ofByteArray(body));
    vector.get("headers").forEachEntry((name, value) -> request.header(name, value.asText()));
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private void assertOutcome(String name, JsonNode expected, HttpResponse<String> response)
      throws IOException {
    assertThat(response.statusCode())
        .as("%s: %s", name, response.body())
        .isEqualTo(expected.get("status").asInt());
    expected
        .path("headers")
        .forEachEntry(
            (header, value) ->
                assertThat(response.headers().firstValue(header))
                    .as(name)
                    .contains(value.asText()));
    if (expected.has("response")) {
      JsonNode answer = expected.get("response");
      assertThat(response.body())
          .as(name)
          .isEqualTo(answer.isTextual() ? answer.asText() : answer.toString());
    }
    JsonNode body = JSON.readTree(response.body());
    if (expected.has("events")) {
      List<String> outcomes = expected.get("events").findValuesAsText("outcome");
      assertThat(body.get("accepted").asInt() + body.get("duplicates").asInt())
          .as(name)
          .isEqualTo(outcomes.size());
      expected.get("events").forEach(event -> assertEvent(name, event));
    } else if (expected.path("outcome").asText().equals(DUPLICATE)) {
      assertThat(body.path("outcome").asText()).as(name).isEqualTo("duplicate");
      assertThat(body.path("identity").asText()).endsWith(":" + expected.get("id").asText());
    } else {
      assertEvent(name, expected);
    }
    assertThat(published).as(name).isEmpty();
  }

  /** Takes the next published record, if the outcome needs one. */
  private void assertEvent(String name, JsonNode expected) {
    String outcome = expected.path("outcome").asText();
    if (!outcome.equals("accepted") && !outcome.equals(CONFLICT)) {
      return;
    }
    DecodeResult decoded = RecordCodec.decode(RecordCodec.encode(published.remove()));
    WebhookRecord record = ((DecodeResult.Decoded) decoded).record();
    NormalizeResult result =
        new WebhookNormalizer(new Lateness(Duration.ofDays(4))).normalize(record, 0, 0);
    NormalizedEvent event = ((NormalizeResult.Normalized) result).event();
    assertThat(event.identity().eventId()).as(name).isEqualTo(expected.get("id").asText());
    assertThat(event.receipt().eventType()).as(name).isEqualTo(expected.get("type").asText());
    assertThat(event.time().payloadTime())
        .as(name)
        .isEqualTo(Instant.parse(expected.get("time").asText("1970-01-01T00:00:00Z")));
    if (expected.has("payload")) {
      assertThat(event.payload().json())
          .asString(UTF_8)
          .isEqualTo(expected.get("payload").asText());
    }
    if (outcome.equals(CONFLICT)) {
      assertThat(event.receipt().retriesDiffer()).as("the job must see a conflict").isFalse();
    }
  }

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    // The job drops the elements that come again in another batch.
    String firstHash = firstHashes.putIfAbsent(record.identity(), record.contentHash());
    if (firstHash == null || !(record.retriesDiffer() || firstHash.equals(record.contentHash()))) {
      published.add(record);
    }
    return CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, 0));
  }

  @Override
  public void close(Duration timeout) {
    // nothing is open
  }
}
