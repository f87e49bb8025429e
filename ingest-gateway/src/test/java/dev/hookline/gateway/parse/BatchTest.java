package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.config.Size;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.OrganisationRegistry;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.http.WebhookHandler;
import dev.hookline.gateway.http.WebhookHandler.PendingResponse;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.MonthLimit;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.BatchWindow;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.custom.BatchSplitter;
import dev.hookline.secrets.OrganisationConfig;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows batches from their bodies to the publisher. */
class BatchTest implements EventPublisher {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final PublishOutcome CONFIRMED = new PublishOutcome.Confirmed(0, 0);

  private final Queue<String> published = new ConcurrentLinkedQueue<>();
  private final GatewayMetrics metrics = new GatewayMetrics();
  private final OrganisationRegistry organisations = new OrganisationRegistry(Map.of(), metrics);
  private final Authenticator authenticator = new Authenticator(organisations);
  private final InFlightLimiter requests = new InFlightLimiter(100, 100_000_000);
  private final ClaimService claims =
      new ClaimService(
          new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT),
          () -> Optional.of("t"));
  private final WebhookHandler handler =
      new WebhookHandler(
          authenticator,
          new RecordLimit(Size.parse("1MiB")),
          claims,
          this,
          metrics,
          new MonthLimit(System::nanoTime));
  private volatile Function<String, CompletableFuture<PublishOutcome>> outcomeOfId =
      id -> CompletableFuture.completedFuture(CONFIRMED);

  @BeforeEach
  void describeWholeBody() {
    describe(".", 1_000_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .   | [[{"a":1}],[],[[{"a":[2]}]]]                | {"a":1} {"a":[2]}
          .   | [-1.50e3,"é\\"",null]                        | {"value":-1.50e3} {"value":"é\\""} {"value":null}
          .   | {"id":1,"a":1}{"id":1,"a":2}                | {"id":1,"a":1} {"id":1,"a":2}
          .   | \uFEFF{"a":1}                               | {"a":1}
          a.b | {"b":[3],"a":[{"b":[{},1]},{},{"b": true}]} | {} {"value":1} {"value":true}
          a   | [{"a":[]},{"a":null},{"b":{"a":1}}]         | {"a":null} {"b":{"a":1}}
          """)
  void findsTheElements(String each, String body, String payloads) {
    describe(each, 10);

    assertThat(send(body).status()).isEqualTo(200);
    assertThat(String.join(" ", published)).isEqualTo(payloads);
  }

  @Test
  void theLargestBatchKeepsItsBytesAndItsMemoryIsCounted() {
    String body = lines(0, BatchSplitter.MAX_ELEMENTS);

    assertThat(send(body).fields().get("accepted").asInt()).isEqualTo(BatchSplitter.MAX_ELEMENTS);
    assertThat(String.join("\n", published)).isEqualTo(body);
    assertThat(requests.usedBytes()).isGreaterThan(500L * BatchSplitter.MAX_ELEMENTS);
  }

  @Test
  void aRefusedBatchStoresNothingAndItsErrorHasThePositionOrTheLimit() {
    assertRefused("{}\n{}\n{\"a\":}\n{}", 400, "line 3, near byte 1");
    for (String body : List.of("", "[{},", "[{},\"a", "[{}]{}", "{} 7", "{},{}", "[".repeat(600))) {
      assertRefused(body, 400, "line 1, near byte");
    }
    assertRefused(lines(0, 10_001), 413, "limit of 10000 elements");
    assertRefused("[{},\"" + "a".repeat(1 << 20) + "\"]", 413, "at byte 4, the element");
    assertThat(published).isEmpty();
  }

  /** Each character stands for one byte. C1 81 and E0 81 81 are overlong encodings of "A". */
  @Test
  void differentIdsNeverBecomeOne() {
    List<String> ids =
        List.of(
            "'A'",
            "'\u00c1\u0081'",
            "'\u00e0\u0081\u0081'",
            "'\\ud800'",
            "'\\ud801'",
            "'\\u0000'",
            "1",
            "1.0",
            "1e0",
            "9007199254740992",
            "9007199254740993",
            "1".repeat(50) + "1",
            "1".repeat(50) + "2",
            "'" + "a".repeat(5_000) + "1'",
            "'" + "a".repeat(5_000) + "2'");
    String body =
        ids.stream()
            .map(id -> "{'id':" + id + "}")
            .collect(Collectors.joining())
            .replace('\'', '"');
    Queue<String> eventIds = new ConcurrentLinkedQueue<>();
    outcomeOfId =
        id -> {
          eventIds.add(id);
          return CompletableFuture.completedFuture(CONFIRMED);
        };

    assertThat(start(body.getBytes(ISO_8859_1), TIMEOUT).response().join().status()).isEqualTo(200);
    assertThat(eventIds).hasSameSizeAs(ids).doesNotHaveDuplicates();
  }

  @Test
  void nothingMayFollowTheLastElement() {
    for (String batch : List.of("[{}]", "{}\n{}\n")) {
      for (String rest : List.of("x", "\0", "\0{}", "]", "}", ",", "\"", "{", "[]", "\uFEFF{}")) {
        assertRefused(batch + rest, 400, "nothing is stored");
      }
    }
    assertThat(published).isEmpty();
  }

  @Test
  void onlyABatchThatWasStoredWithTheSameIdsIsADuplicate() {
    outcomeOfId =
        id ->
            CompletableFuture.completedFuture(
                id.equals("2") ? new PublishOutcome.Unknown("timeout") : CONFIRMED);
    assertRefused(lines(0, 3), 503, "send the batch again");
    outcomeOfId = id -> CompletableFuture.completedFuture(CONFIRMED);
    published.clear();

    assertThat(send(lines(0, 3) + lines(0, 1)).fields())
        .hasToString("{\"outcome\":\"accepted\",\"accepted\":3,\"duplicates\":1}");
    assertThat(send(lines(0, 3)).fields())
        .hasToString("{\"outcome\":\"duplicate\",\"accepted\":0,\"duplicates\":3}");
    assertThat(published).hasSize(3);

    describe(".", List.of("id", "other"), 10, false);
    assertThat(send(lines(0, 3)).label()).isEqualTo("accepted");
    assertThat(published).hasSize(6);
  }

  @Test
  void batchesShareOneWindowAndWaitOnlyUntilTheirDeadline() {
    CompletableFuture<PublishOutcome> kafka = new CompletableFuture<>();
    outcomeOfId = id -> kafka;
    PendingResponse first = start(lines(0, 3_000), TIMEOUT);
    await().atMost(TIMEOUT).until(() -> published.size() >= BatchWindow.SIZE);

    PendingResponse second = start(lines(3_000, 3_002), Duration.ofMillis(200));

    assertThat(second.response().join().status()).isEqualTo(503);
    assertThat(published.size()).isEqualTo(BatchWindow.SIZE);
    assertThat(first.response()).isNotDone();
    kafka.complete(CONFIRMED);
    assertThat(first.response().join().status()).isEqualTo(200);
    assertThat(second.bodyReleased()).succeedsWithin(TIMEOUT);
  }

  @Test
  void aBatchDoesNotWaitForEachBatchOfAnotherOrganisation() {
    CompletableFuture<PublishOutcome> kafka = new CompletableFuture<>();
    outcomeOfId = id -> kafka;
    for (int i = 0; i < 50; i++) {
      var unused = start(lines(200 * i, 200 * (i + 1)), TIMEOUT);
    }
    await().atMost(TIMEOUT).until(() -> published.size() >= BatchWindow.SIZE);
    PendingResponse small = start("other", "{\"id\":1}{\"id\":2}".getBytes(UTF_8), TIMEOUT);

    kafka.complete(CONFIRMED);

    assertThat(small.response().join().status()).isEqualTo(200);
    assertThat(List.copyOf(published).indexOf("{\"id\":2}")).isBetween(0, BatchWindow.SIZE + 500);
  }

  /** The id ends with the hash of an empty batch. */
  @ParameterizedTest
  @ValueSource(strings = {"", "batch:", "custom-a:"})
  void noEventSharesTheClaimOfABatch(String prefix) {
    describe(".", List.of("id"), 10, /* retriesDiffer= */ true);
    String event = "{\"id\":\"" + prefix + ContentHash.of(new byte[0]) + "\"}";
    assertThat(send("[]").status()).isEqualTo(200);

    assertThat(send(event).label()).isEqualTo("accepted");
    assertThat(published).containsExactly(event);
  }

  @Test
  void aBatchAboveTheBurstPassesAndEachElementCounts() {
    describe(".", 5);

    assertThat(send(lines(0, 6)).status()).isEqualTo(200);
    assertRefused("{}", 429, "rate limit");
  }

  @Test
  void aWrongTokenIsRefusedBeforeTheBodyIsRead() {
    assertThatExceptionOfType(EarlyResponse.class)
        .isThrownBy(
            () -> authenticator.checkHeaders("acme", "custom-a", token("wrong"), Instant.EPOCH))
        .matches(refusal -> refusal.response().status() == 401);
  }

  private static String lines(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(id -> "{\"id\":" + id + ", \"text\":\"é\\ud83d\"}")
        .collect(Collectors.joining("\n"));
  }

  private void describe(String each, int burst) {
    describe(each, List.of("id"), burst, false);
  }

  private void describe(String each, List<String> id, int burst, boolean retriesDiffer) {
    Map<String, ?> organisation =
        Map.of(
            "secrets", Map.of("custom-a", List.of("secret")),
            "sources",
                Map.of(
                    "custom-a",
                    Map.of(
                        "signature",
                        "token",
                        "each",
                        each,
                        "id",
                        id,
                        "retriesDiffer",
                        Boolean.toString(retriesDiffer))),
            "rateLimit", Map.of("perSecond", "0.001", "burst", Integer.toString(burst)));
    OrganisationConfig config = Settings.of(OrganisationConfig.class, organisation);
    organisations.replace(Map.of("acme", config, "other", config));
  }

  private void assertRefused(String body, int status, String detail) {
    WebhookResponse response = send(body);
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.fields().path("detail").asText()).contains(detail);
  }

  private WebhookResponse send(String body) {
    return start(body, TIMEOUT).response().join();
  }

  private PendingResponse start(String body, Duration timeout) {
    return start(body.getBytes(UTF_8), timeout);
  }

  private PendingResponse start(byte[] body, Duration timeout) {
    return start("acme", body, timeout);
  }

  private PendingResponse start(String org, byte[] body, Duration timeout) {
    Delivery delivery = new Delivery(org, "custom-a", token("secret"), body, Instant.EPOCH);
    return handler.handle(delivery, requests.tryEnter().orElseThrow(), Deadline.in(timeout));
  }

  private static RequestHeaders token(String token) {
    return name -> name.equals("Authorization") ? Optional.of(token) : Optional.empty();
  }

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    published.add(new String(record.body(), UTF_8));
    return outcomeOfId.apply(record.identity().eventId());
  }

  @Override
  public void close(Duration timeout) {
    // nothing is open
  }
}
