package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import dev.hookline.config.Settings;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.OrganisationRegistry;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.http.WebhookHandler;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.MonthLimit;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.HubSignature;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the requests of custom sources from their headers to the job's event. */
class CustomSourceTest implements EventPublisher {

  private static final Instant NOW = Instant.parse("2026-03-02T09:00:05Z");

  private final List<WebhookRecord> published = new ArrayList<>();
  private final GatewayMetrics metrics = new GatewayMetrics();
  private final OrganisationRegistry organisations = new OrganisationRegistry(Map.of(), metrics);
  private final Authenticator authenticator = new Authenticator(organisations);
  private final WebhookHandler handler =
      new WebhookHandler(
          authenticator,
          RecordLimit.DEFAULT,
          new ClaimService(
              new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT),
              () -> Optional.of("topic")),
          this,
          metrics,
          new MonthLimit(System::nanoTime));

  @Test
  void aDescriptionInTheSettingsReplacesTheShippedOne() {
    describe("custom-stripe", Map.of("id", "data.number", "type", "kind", "time", "at"));

    send(
        "custom-stripe", "{\"data\":{\"number\":17},\"kind\":\"Order créé\",\"at\":1772442000.25}");

    NormalizedEvent event = onlyEvent();
    assertThat(event.identity()).hasToString("acme:custom-stripe:17");
    assertThat(event.receipt().eventType()).isEqualTo("Order créé");
    assertThat(event.time().eventTime()).isEqualTo("2026-03-02T09:00:00.250Z");
    assertThat(event.objects()).isEmpty();
  }

  @Test
  void aSignatureAloneIsADescription() {
    describe("custom-plain", Map.of());

    assertThat(send("custom-plain", "{}").label()).isEqualTo("accepted");
    assertThat(send("custom-plain", "{}").label()).isEqualTo("duplicate");
    assertThat(onlyEvent().receipt().eventType()).isEqualTo("event");
    assertThat(onlyEvent().time().source()).isEqualTo(EventTimeSource.RECEIVED);
  }

  @Test
  void aMissingIdOrTypeIsNamedAndAnUnreadableTimeIsMarked() {
    describe("custom-a", Map.of("id", "id", "type", "type", "time", "at"));

    assertRefused(send("custom-a", "{\"type\":\"t\",\"id\":null}"), 400, "field id is missing");
    assertRefused(send("custom-a", "{\"type\":\"t\",\"id\":{}}"), 400, "field id must be 1 to 255");
    assertRefused(send("custom-a", "{\"id\":1}"), 400, "field type is missing");
    assertRefused(send("custom-a", "{\"id\":1,\"type\":[]}"), 400, "field type must be a text");
    WebhookResponse stored =
        send("custom-a", "{\"id\":1,\"type\":\"t\",\"at\":\"2300-01-01T00:00:00Z\"}");
    assertThat(stored.fields().path("unreadable_times").asInt()).isOne();
    assertThat(onlyEvent().time().source()).isEqualTo(EventTimeSource.UNREADABLE);
  }

  @Test
  void aTimeIsUnreadableOnlyIfItHasAValue() {
    describe("custom-a", Map.of("time", "at"));
    for (String value : List.of("null", "\"\"", "\"03/02/2026\"", "{\"seconds\":1}")) {
      send("custom-a", "{\"at\":" + value + "}");
    }
    send("custom-a", "{}");

    assertThat(published)
        .extracting(record -> record.eventTime().isPresent())
        .containsExactly(false, false, true, true, false);
  }

  @Test
  void aTimeWithoutAnOffsetIsReadOnlyWithAZone() {
    describe("custom-a", Map.of("time", "at"));
    send("custom-a", "{\"at\":\"2026-03-02 09:00:00\"}");
    describe("custom-b", Map.of("time", "at", "timeZone", "Asia/Tokyo"));
    send("custom-b", "{\"at\":\"2026-03-02 09:00:00\"}");
    send("custom-b", "{\"at\":\"2026-03-02T00:00:00Z\"}");

    Optional<Instant> midnight = Optional.of(Instant.parse("2026-03-02T00:00:00Z"));
    assertThat(published)
        .extracting(WebhookRecord::eventTime)
        .containsExactly(Optional.of(WebhookRecord.UNREADABLE_TIME), midnight, midnight);
  }

  @Test
  void anOfferedSecretIsShownButVerifiesNothing() {
    describe("custom-a", Map.of("handshake", "notion"));
    String test = "{\"verification_token\":\"secret_offered\"}";
    Map<String, String> forged =
        Map.of(
            "X-Signature", HubSignature.sign("{}".getBytes(UTF_8), new Secret("secret_offered")));

    assertThat(handle(delivery("custom-a", Map.of(), test, NOW)).status()).isEqualTo(200);

    assertThat(organisations.describeOfferedSecrets(NOW).findValuesAsText("value"))
        .containsExactly("secret_offered");
    assertRefused(send("custom-a", forged, "{}", NOW), 401, "does not match");
    assertThat(organisations.describeOfferedSecrets(NOW.plusSeconds(901))).isEmpty();
    assertThat(published).isEmpty();
  }

  @Test
  void aTimestampInTheBodyIsCheckedToo() {
    describe("custom-a", Map.of("timestamp", "sentAt", "id", "id"));

    assertRefused(send("custom-a", "{\"sentAt\":1772441704000}"), 401, "sentAt is 301 s behind");
    assertRefused(send("custom-a", "{}"), 401, "sentAt is missing");
    assertThat(send("custom-a", "{\"id\":1,\"sentAt\":1772441705000}").label())
        .isEqualTo("accepted");
  }

  @Test
  void nanosecondsAreReadWithAndWithoutTheirUnit() {
    describe("custom-a", Map.of("time", "at"));
    send("custom-a", "{\"at\":1772442000123456789}");
    describe("custom-b", Map.of("time", "at", "timeUnit", "nanoseconds"));
    send("custom-b", "{\"at\":1772442000123456789}");

    assertThat(published.get(0).eventTime()).isEqualTo(published.get(1).eventTime());
    assertThat(published.get(1).eventTime()).contains(Instant.parse("2026-03-02T09:00:00.123Z"));
  }

  @Test
  void aCompositeIdLosesNoPart() {
    describe("custom-a", Map.of("id", List.of("a", "b", "c")));

    assertRefused(send("custom-a", "{\"b\":1}"), 400, "is missing");
    assertRefused(send("custom-a", "{\"a\":1,\"b\":[2]}"), 400, "must be 1 to 255");
    send("custom-a", "{\"a\":\"%:\",\"c\":false}");
    assertThat(onlyEvent().identity().eventId()).isEqualTo("%25%3A::false");
  }

  @Test
  void aSignedFlatFormIsRefused() {
    describe("custom-a", Map.of());
    Map<String, String> headers = new TreeMap<>(signed("a=1"));
    headers.put("Content-Type", "application/x-www-form-urlencoded");

    assertRefused(send("custom-a", headers, "a=1", NOW), 400, "no field 'payload'");
  }

  @Test
  void aSourceThatIsRemovedDuringARequestRefusesIt() {
    describe("custom-a", Map.of());
    Delivery delivery = delivery("custom-a", signed("{}"), "{}", NOW);
    organisations.replace(Map.of());

    assertThat(handle(delivery).status()).isEqualTo(401);
  }

  @Test
  void anEventIsMarkedUnlessItsRetryIsKnownToKeepItsTime() {
    String event = "{\"id\":1,\"at\":1772616600}";
    describe("custom-a", Map.of("id", "id", "time", "at", "retriesDiffer", "true"));
    send("custom-a", event);
    describe(
        "custom-b", Map.of("id", "id", "time", "at", "retriesDiffer", "true", "keepsTime", "true"));
    send("custom-b", event);
    describe("custom-c", Map.of("id", "id", "time", "at"));
    send("custom-c", event);

    assertThat(published)
        .extracting(WebhookRecord::deliveryId)
        .containsExactly(CustomSources.TIME_MAY_CHANGE, "", "");
  }

  /** The job would drop each later event that has the same mark as a duplicate. */
  @AfterEach
  void noMarkIsTakenForTheIdOfADelivery() {
    assertThat(published)
        .allSatisfy(
            record ->
                assertThat(CustomSources.deliveryIdentity(record.identity(), record.deliveryId()))
                    .isEmpty());
  }

  @Test
  void anEventOfHooklinesOwnCommandsIsMarked() {
    describe("custom-a", Map.of("each", ".", "id", "id"));
    String body = "[{\"id\":1}]";
    Map<String, String> headers = new HashMap<>(signed(body));
    headers.put(CustomSources.OWN_REQUEST_HEADER, "1");

    send("custom-a", headers, body, NOW);

    assertThat(published)
        .extracting(WebhookRecord::deliveryId)
        .containsExactly(CustomSources.OWN_DELIVERY_ID);
  }

  @Test
  void anElementWithoutItsIdIsReported() {
    describe("custom-a", Map.of("each", ".", "id", "id"));

    WebhookResponse response = send("custom-a", "[{\"id\":1},{\"ID\":2}]");

    assertThat(response.fields().path("missing_ids").asInt()).isOne();
    assertThat(published)
        .extracting(WebhookRecord::deliveryId)
        .containsExactly("", CustomSources.MISSING_ID);
  }

  @Test
  void nothingThatIsStoredDependsOnARedactedValue() {
    describe("custom-a", Map.of("id", "id", "redact", "card"));
    send("custom-a", "{\"id\":1,\"card\":\"4242\"}");
    String form = "payload=%7B%22id%22%3A2%2C%22card%22%3A4242%7D&card=4242";
    Map<String, String> headers = new TreeMap<>(signed(form));
    headers.put("Content-Type", "application/x-www-form-urlencoded");
    send("custom-a", headers, form, NOW);

    assertThat(published)
        .allMatch(record -> record.contentHash().equals(ContentHash.of(record.body())))
        .extracting(record -> new String(record.body(), UTF_8))
        .containsExactly("{\"id\":1,\"card\":null}", "{\"id\":2,\"card\":null}");
  }

  /** The job finds conflicts only between records with the same hook id. */
  @Test
  void aRetryIsADuplicateAfterTheListHasChangedButAnotherBodyIsAConflict() {
    List<List<String>> lists = List.of(List.of(), List.of("a"), List.of("a", "b"));
    for (int first = 0; first < lists.size(); first++) {
      String event = "{\"id\":%d,\"a\":1,\"b\":2}".formatted(first);
      describe("custom-a", Map.of("id", "id", "redact", lists.get(first)));
      assertThat(send("custom-a", event).label()).isEqualTo("accepted");
      for (List<String> later : lists) {
        describe("custom-a", Map.of("id", "id", "redact", later));
        assertThat(send("custom-a", event).label()).isEqualTo("duplicate");
      }
    }
    assertThat(published).extracting(WebhookRecord::hookId).hasSize(3).doesNotHaveDuplicates();

    send("custom-a", "{\"id\":2,\"c\":3}");
    assertThat(published.get(3).hookId()).isEqualTo(published.get(2).hookId());
    assertThat(published.get(3).retriesDiffer()).isFalse();
  }

  @Test
  void aRedactedElementNeedsItsIdSoAMissedBatchIsNotStoredWhole() {
    describe("custom-a", Map.of("each", "events", "id", "id", "redact", "ip"));

    assertRefused(send("custom-a", "{\"events\":[{\"id\":1},{\"ip\":2}]}"), 400, "element 2");
    assertRefused(send("custom-a", "{\"event\":[{\"id\":1,\"ip\":2}]}"), 400, "'each'");
    assertThat(published).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'id':1,'data':[{'id':2,'email':'ada'}]}",
        "{'id':1,'events':null,'data':[{'id':2,'email':'ada'}]}",
        "{'events':{'id':1,'items':[{'id':2,'email':'ada'}]}}",
        "{'events':'[{id:2,email:ada}]'}",
        "{'events':[{'id':2},'ada']}",
        "[{'id':1,'data':[{'id':2,'email':'ada'}]}]",
        "{'events':[{'id':2}]}\n{'id':1,'data':[{'id':3,'email':'ada'}]}",
        "{'events':[{'id':2,'email':'ada",
        "{'events':[{'id':2}]} ada"
      })
  void aRedactedSourceRefusesABodyThatIsNotItsBatch(String body) {
    describe("custom-a", Map.of("each", "events", "id", "id", "redact", "email"));

    WebhookResponse response = send("custom-a", body.replace('\'', '"'));

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.fields().toString()).doesNotContain("ada");
    assertThat(published).isEmpty();
  }

  /** The status shows these errors too. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'id':1,'email':ada}",
        "{'id':1} ada",
        "ada",
        "\uFEFF{'id':1,'email':ada}",
        "{\0'\0ada"
      })
  void theErrorForAMalformedBodyDoesNotQuoteIt(String body) {
    describe("custom-a", Map.of("id", "id", "redact", "email"));

    WebhookResponse response = send("custom-a", body.replace('\'', '"'));

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.fields().toString()).doesNotContain("ada");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          tags["client.address"] | 'tags':{'client.address':'ada','route':'kept'}
          to[*].email            | 'to':[{'email':'ada','n':'kept'}]
          to.*.email             | 'to':{'email':'ada','n':'kept'}
          to[0].email            | 'to':{'email':'ada','n':'kept'}
          to.*                   | 'to':'ada','n':'kept'
          user[email]            | 'user[email]':'ada','user':{'email':'ada','n':'kept'}
          user                   | 'user[email]':'ada','users':'kept'
          to.*.email             | 'to[0][email]':'ada','to[0][n]':'kept'
          user.email             | 'user':'{\\'email\\':\\'ada\\'}','n':'kept'
          user.email             | 'user':['email=ada','kept']
          events.email           | 'email':'ada','n':'kept'
          $set                   | '\\u0024set':'ada','$set':'ada','n':'kept'
          key.*.id               | 'key':{'id':1,'user':{'id':'ada'}},'n':'kept'
          """)
  void aPathRemovesWhateverItMayMean(String path, String fields) {
    describe("custom-a", Map.of("each", "events", "id", "key.id", "redact", path));

    send("custom-a", "{'events':[{'key':{'id':1},%s}]}".formatted(fields).replace('\'', '"'));

    assertThat(onlyEvent().identity().eventId()).isEqualTo("1");
    assertThat(new String(published.get(0).body(), UTF_8)).contains("kept").doesNotContain("ada");
  }

  @Test
  void everyPathOfADescriptionCanQuoteAKey() {
    describe(
        "custom-a",
        Map.of(
            "each", "[\"a.b\"]",
            "id", List.of("[\"x|y\"]", "c[\"d.e\"]", "c.d.e", "l.0"),
            "type", "none|[\"the type\"]",
            "time", "at[utc]"));

    send(
        "custom-a",
        """
        {"a.b": [{"x|y": 1, "c": {"d.e": 2, "d": {"e": 3}}, "l": [4], "the type": "t", "at[utc]": 1772442000}]}""");

    // An id never has a value from an array, because it had none in earlier releases.
    assertThat(onlyEvent().identity().eventId()).isEqualTo("1:2:3:");
    assertThat(onlyEvent().receipt().eventType()).isEqualTo("t");
    assertThat(onlyEvent().time().eventTime()).isEqualTo("2026-03-02T09:00:00Z");
  }

  /** The rows say where the SDKs for Python and Node.js put a person's data. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PostHog     | '$set':{'name':'ada'},'$set_once':{'name':'ada'}
          PostHog     | 'properties':{'$set':{'name':'ada'},'$set_once':{'name':'ada'}}
          PostHog     | 'properties':{'$group_set':{'owner':'ada'}}
          PostHog     | 'properties':{'email':'ada','$ip':'ada','$user_agent':'ada','$raw_user_agent':'ada'}
          Segment     | 'traits':{'name':'ada'},'context':{'traits':{'name':'ada'},'ip':'ada'}
          Segment     | 'context':{'userAgent':'ada','userAgentData':{'model':'ada'},'location':{'city':'ada'}}
          RudderStack | 'traits':{'name':'ada'},'context':{'traits':{'name':'ada'},'ip':'ada'}
          """)
  void theGuidesListRemovesWhatAnSdkSendsAboutAPerson(String sender, String fields)
      throws IOException {
    Matcher advice =
        Pattern.compile("For [\\w ]*" + sender + "[\\w ]*, start with `\\[(.*?)]`")
            .matcher(Files.readString(Checkout.root().resolve("docs/connect/sdks.md")));
    assertThat(advice.find()).isTrue();
    String source = "custom-" + sender.toLowerCase(Locale.ROOT);
    configure(
        Map.of(
            "secrets", Map.of(source, List.of("secret")),
            "sources", Map.of(source, Map.of("redact", List.of(advice.group(1).split(", "))))));
    String batch = "{'batch':[{'uuid':1,'messageId':1,%s}]}".formatted(fields);

    send(source, Map.of("Authorization", "secret"), batch.replace('\'', '"'), NOW);

    assertThat(published).hasSize(1);
    assertThat(new String(published.get(0).body(), UTF_8)).doesNotContain("ada");
  }

  @Test
  void eventsThatLackAPartOfTheirIdAreNeverDroppedAsRetries() {
    describe("custom-a", Map.of("each", ".", "id", List.of("a", "idd"), "retriesDiffer", "true"));

    send("custom-a", "[{\"a\":1,\"id\":1},{\"a\":1,\"id\":2}]");

    assertThat(published).extracting(WebhookRecord::retriesDiffer).containsExactly(false, false);
  }

  @Test
  void aShippedSourceIsRedactedInEveryFormat() {
    configure(
        Map.of(
            "secrets", Map.of("custom-cloudevents", List.of("secret")),
            "sources", Map.of("custom-cloudevents", Map.of("redact", "data.ip"))));
    Map<String, String> token = Map.of("Authorization", "secret");

    send("custom-cloudevents", Map.of("Authorization", "secret", "ce-id", "1"), "{\"ip\":1}", NOW);
    send("custom-cloudevents", Map.of("Authorization", "secret", "ce-id", "2"), "{\"ip\":1", NOW);
    send("custom-cloudevents", token, "{\"id\":\"3\",\"data_base64\":\"eyJpcCI6MX0=\"}", NOW);

    assertThat(published)
        .extracting(record -> new String(record.body(), UTF_8))
        .containsExactly(
            "{\"id\":\"1\",\"data\":{\"ip\":null}}",
            "{\"id\":\"2\",\"data_base64\":null}",
            "{\"id\":\"3\",\"data_base64\":null}");
  }

  @Test
  void theTextOfABinaryCloudEventStaysTextUnlessEscapingWouldMultiplyItsSize() {
    Stream<Delivery> events =
        Stream.of("a \"quoted\" 😀 line\n".repeat(400_000), "\1".repeat(2_000_000))
            .map(text -> delivery("custom-cloudevents", Map.of("ce-id", "1"), text, NOW));

    assertThat(events.map(event -> BinaryCloudEvent.toJson(event, /* encodesText= */ false)))
        .extracting(json -> new String(json, 0, 42, UTF_8))
        .containsExactly(
            "{\"id\":\"1\",\"data\":\"a \\\"quoted\\\" 😀 line\\n",
            "{\"id\":\"1\",\"data_base64\":\"AQEBAQEBAQEBAQEBA");
  }

  private static void assertRefused(WebhookResponse response, int status, String detail) {
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.fields().path("detail").asText()).contains(detail);
  }

  private void describe(String source, Map<String, ?> keys) {
    Map<String, Object> description = new TreeMap<>(keys);
    description.put("signature", "header:X-Signature sha256=");
    configure(
        Map.of(
            "secrets", Map.of(source, List.of("secret")), "sources", Map.of(source, description)));
  }

  private void configure(Map<String, ?> organisation) {
    organisations.replace(Map.of("acme", Settings.of(OrganisationConfig.class, organisation)));
  }

  private static Map<String, String> signed(String body) {
    return Map.of(
        "Content-Type",
        "application/json",
        "X-Signature",
        HubSignature.sign(body.getBytes(UTF_8), new Secret("secret")));
  }

  private WebhookResponse send(String source, String body) {
    return send(source, signed(body), body, NOW);
  }

  private WebhookResponse send(
      String source, Map<String, String> headers, String body, Instant at) {
    Delivery delivery = delivery(source, headers, body, at);
    try {
      authenticator.checkHeaders("acme", source, delivery.headers(), at);
    } catch (EarlyResponse e) {
      return e.response();
    }
    return handle(delivery);
  }

  private WebhookResponse handle(Delivery delivery) {
    InFlightLimiter.Permit permit = new InFlightLimiter(1, 10_000).tryEnter().orElseThrow();
    return handler.handle(delivery, permit, Deadline.in(Duration.ofMinutes(3))).response().join();
  }

  private static Delivery delivery(
      String source, Map<String, String> headers, String body, Instant at) {
    RequestHeaders request =
        new RequestHeaders() {
          @Override
          public Optional<String> first(String name) {
            return Optional.ofNullable(headers.get(name));
          }

          @Override
          public List<String> names() {
            return List.copyOf(headers.keySet());
          }
        };
    return new Delivery("acme", source, request, body.getBytes(UTF_8), at);
  }

  /** Returns the event that the job makes of the only published record. */
  private NormalizedEvent onlyEvent() {
    assertThat(published).hasSize(1);
    DecodeResult decoded = RecordCodec.decode(RecordCodec.encode(published.get(0)));
    WebhookRecord record = ((DecodeResult.Decoded) decoded).record();
    assertThat(record).isEqualTo(published.get(0));
    NormalizeResult result =
        new WebhookNormalizer(new Lateness(Duration.ofDays(4))).normalize(record, 0, 0);
    return ((NormalizeResult.Normalized) result).event();
  }

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    published.add(record);
    return CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, published.size()));
  }

  @Override
  public void close(Duration timeout) {
    // nothing is open
  }
}
