package dev.hookline.gateway.limit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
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
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.secrets.OrganisationConfig;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends events with times in many months, and sees which of them reach the publisher. */
class MonthLimitTest implements EventPublisher {

  private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
  private static final String SECRET = "a-secret-that-is-long-enough-for-every-source";
  private static final String BATCHES = "custom-a";
  private static final OrganisationConfig ORGANISATION =
      Settings.of(
          OrganisationConfig.class,
          Map.of(
              "secrets",
              Map.of(
                  BATCHES,
                  List.of(SECRET),
                  "github",
                  List.of(SECRET),
                  "jira",
                  List.of(SECRET),
                  "gitlab",
                  List.of(SECRET),
                  "api",
                  List.of(SECRET)),
              "sources",
              Map.of(BATCHES, Map.of("signature", "token", "each", ".", "time", "at"))));

  private final List<WebhookRecord> published = new CopyOnWriteArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final GatewayMetrics metrics = new GatewayMetrics();
  private final OrganisationRegistry organisations =
      new OrganisationRegistry(Map.of("acme", ORGANISATION, "other", ORGANISATION), metrics);
  private final WebhookHandler handler =
      new WebhookHandler(
          new Authenticator(organisations),
          new RecordLimit(Size.parse("1MiB")),
          new ClaimService(
              new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT),
              () -> Optional.of("t")),
          this,
          metrics,
          new MonthLimit(nanos::get));

  @Test
  void aBatchWithTooManyMonthsStoresNothingAndUsesUpNothing() {
    WebhookResponse response = sendBatch("acme", "1970-01", 1_560);

    assertThat(response.status()).isEqualTo(413);
    assertThat(response.fields().path("detail").asText()).contains("1548", "132", "ten years");
    assertThat(published).isEmpty();
    assertThat(sendBatch("acme", "2000-01", MonthLimit.MAX_MONTHS).status()).isEqualTo(200);
  }

  @Test
  void aRetryIsADuplicateEvenIfNewEventsOfItsMonthsAreRefused() {
    assertThat(sendBatch("acme", "2010-07", 121).fields().path("accepted").asInt()).isEqualTo(121);
    nanos.addAndGet(2 * MonthLimit.BURST.toNanos());

    assertThat(sendBatch("acme", "2010-07", 121).fields().path("duplicates").asInt())
        .isEqualTo(121);
    assertThat(sendBatch("acme", "2010-07", 122).status()).isEqualTo(429);
    assertThat(published).hasSize(121);

    nanos.addAndGet(MonthLimit.WINDOW.toNanos());
    assertThat(sendBatch("acme", "2010-07", 122).status()).isEqualTo(200);
  }

  @Test
  void aBatchIsPublishedInTheOrderOfItsTimes() {
    send("acme", BATCHES, "event", event(NOW.minusSeconds(1)) + event(NOW) + event(Instant.EPOCH));

    assertThat(published)
        .extracting(record -> record.eventTime().orElseThrow())
        .hasSize(3)
        .isSorted();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          custom-a | event              | {"at":"%s"}
          github   | issues             | {"action":"opened","issue":{"created_at":"%s"}}
          jira     | jira:issue_created | {"webhookEvent":"jira:issue_created","timestamp":"%s"}
          gitlab   | build              | {"build_created_at":"%s","object_kind":"build"}
          api      | deployment         | {"id":"1","service":"shop","at":"%s"}
          """)
  void singleDeliveriesOfEverySourceStopAtTheLimit(String source, String type, String body) {
    for (int i = 0; i < MonthLimit.MAX_MONTHS; i++) {
      assertThat(send("acme", source, type, body.formatted(time("1990-01", i))).isStored())
          .isTrue();
    }

    WebhookResponse response = send("acme", source, type, body.formatted(time("1980-01", 0)));

    assertThat(response.status()).isEqualTo(429);
    assertThat(response.retryAfter()).contains(MonthLimit.WINDOW);
    assertThat(published).hasSize(MonthLimit.MAX_MONTHS);
  }

  @Test
  void liveEventsAndOtherOrganisationsPassAtTheLimit() {
    sendBatch("acme", "2000-01", MonthLimit.MAX_MONTHS);

    assertThat(sendBatch("acme", "2025-03", 1).status()).isEqualTo(429);
    assertThat(sendBatch("acme", "2025-04", 12).status()).isEqualTo(200);
    assertThat(send("acme", "github", "ping", "{}").status()).isEqualTo(202);
    assertThat(sendBatch("other", "1980-01", MonthLimit.MAX_MONTHS).status()).isEqualTo(200);
  }

  @Test
  void onlyAThirdOfTheMonthsCanBeSentContinuously() {
    int third = MonthLimit.MAX_MONTHS / MonthLimit.SUSTAINED_WEIGHT;
    for (int day = 0; day < 25; day++) {
      assertThat(sendBatch("acme", "2000-01", third, day).status()).isEqualTo(200);
      nanos.addAndGet(2 * MonthLimit.BURST.toNanos());
    }

    assertThat(sendBatch("acme", "1999-12", 1).status()).isEqualTo(429);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 100, 1_000})
  void tenSortedYearsPassAtAnySteadyRate(int millisBetweenEvents) {
    for (int month = 0; month <= 120; month++) {
      for (int day = 0; day < 5; day++) {
        String body = event(time("2010-07", month).plus(Duration.ofDays(day)));
        assertThat(send("acme", BATCHES, "event", body).status()).isEqualTo(200);
        nanos.addAndGet(Duration.ofMillis(millisBetweenEvents).toNanos());
      }
    }
  }

  private static Instant time(String firstMonth, int monthsLater) {
    return Instant.parse(YearMonth.parse(firstMonth).plusMonths(monthsLater) + "-01T00:00:00Z");
  }

  private static String event(Instant time) {
    return "{\"at\":\"" + time + "\"}\n";
  }

  private WebhookResponse sendBatch(String org, String firstMonth, int months) {
    return sendBatch(org, firstMonth, months, /* day= */ 0);
  }

  private WebhookResponse sendBatch(String org, String firstMonth, int months, int day) {
    String body =
        IntStream.range(0, months)
            .mapToObj(month -> event(time(firstMonth, month).plus(Duration.ofDays(day))))
            .collect(joining());
    return send(org, BATCHES, "event", body);
  }

  private WebhookResponse send(String org, String source, String type, String text) {
    byte[] body = text.getBytes(UTF_8);
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.put("Content-Type", "application/json");
    headers.putAll(
        organisations
            .provider(org, source)
            .orElseThrow()
            .sign(
                new OutgoingWebhook(type, ContentHash.of(body), "1", body, NOW),
                new Secret(SECRET)));
    Delivery delivery =
        new Delivery(org, source, name -> Optional.ofNullable(headers.get(name)), body, NOW, type);
    InFlightLimiter.Permit permit = new InFlightLimiter(1, 100_000_000).tryEnter().orElseThrow();
    return handler.handle(delivery, permit, Deadline.in(Duration.ofMinutes(1))).response().join();
  }

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    published.add(record);
    return CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, 0));
  }

  @Override
  public void close(Duration timeout) {
    // nothing is open
  }
}
