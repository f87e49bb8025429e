package dev.hookline.gateway.authenticate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Settings;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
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
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Hmac;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.Timestamps;
import dev.hookline.secrets.OrganisationConfig;
import java.net.URLEncoder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * An attacker has written a text in a delivery, and has captured it. The attacker sends every split
 * of the signed text, with each content type, at the time that the split names.
 */
@Tag("bulk")
class SignedTextPropertyTest implements EventPublisher {

  private static final String ID = "{id}";
  private static final String TIME = "{timestamp}";
  private static final String BODY = "{body}";
  private static final String KEY = "a key of at least 24 bytes";
  private static final String SECONDS = "1772442005";
  private static final String FORGED = "payload=" + encode("{\"type\":\"forged\",\"id\":1}");
  private static final Pattern TIME_CHARACTERS = Pattern.compile("[-+:. 0-9TZUC]*");

  private static final List<String> USUAL_IDS =
      List.of("msg_1", "order.123", "123.a", "4177", "123e-177", "a.1772440000", "{7e-1}");
  private static final List<String> ODD_IDS =
      List.of("a.bc==", "a.{}", "a{", "+a", "&a", "x=payload", "a." + FORGED + "&");
  private static final List<String> WHOLE_TIMES =
      List.of(
          SECONDS,
          "2026-03-02T09:00:05.25Z",
          "2026-03-02T11:00:05+02:00",
          "2026-03-02 09:00:05 UTC");

  /** A part of each is a time too. */
  private static final List<String> DIVISIBLE_TIMES =
      List.of(SECONDS + "123", SECONDS + ".5", "2026-03-02T11:00:05+02");

  private final GatewayMetrics metrics = new GatewayMetrics();
  private final OrganisationRegistry organisations = new OrganisationRegistry(Map.of(), metrics);
  private final Authenticator authenticator = new Authenticator(organisations);
  private final ClaimService claims =
      new ClaimService(
          new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT), Optional::empty);
  private final WebhookHandler handler =
      new WebhookHandler(
          authenticator,
          RecordLimit.DEFAULT,
          claims,
          this,
          metrics,
          new MonthLimit(System::nanoTime));
  private final Set<Reading> accepted = new HashSet<>();

  private boolean milliseconds;
  private boolean batches;

  record Reading(String id, String contentType, String body) {}

  record Description(String signed, boolean idInBody, boolean timeInBody) {}

  /** The form is a format for the encoded JSON. If it is empty, the body is the JSON. */
  record Sent(Description description, String id, String time, String form) {
    String body() {
      String userText =
          fill(description.signed(), "x", "1775000000", FORGED + "&") + "&" + FORGED + "&";
      String nested = fill(description.signed(), "x", "1775000000", "{}");
      String json =
          "{\"type\":\"t\",\"name\":\"%s\",\"id\":\"%s\",\"at\":\"%s\",\"note\":\"%s\"}"
              .formatted(userText, id, time, nested);
      return form.isEmpty() ? json : form.formatted(encode("{\"type\":\"t\"}"));
    }

    Reading reading() {
      return new Reading(id, form.isEmpty() ? "JSON" : "FORM", body());
    }
  }

  @Property(tries = 150, seed = "1", shrinking = ShrinkingMode.OFF)
  void noSignedTextHasTwoAcceptedReadings(@ForAll("anyDeliveries") Sent sent) {
    assertThat(acceptedReadings("custom-a", sent)).hasSizeLessThan(2);
  }

  @Property(tries = 100, seed = "1", shrinking = ShrinkingMode.OFF)
  void theAcceptedReadingIsTheSendersOwn(@ForAll("usualDeliveries") Sent sent) {
    assertThat(acceptedReadings("custom-a", sent)).containsExactly(sent.reading());
  }

  /** No part of the timestamp becomes an element, and no text in an element becomes a body. */
  @Property(tries = 60, seed = "1", shrinking = ShrinkingMode.OFF)
  void aSignedBatchGivesOnlyItsOwnElements(@ForAll("batchDeliveries") Sent sent) {
    batches = true;
    assertThat(acceptedReadings("custom-a", sent))
        .extracting(Reading::id)
        .containsExactlyInAnyOrder("a", "b");
  }

  @Provide
  Arbitrary<Sent> batchDeliveries() {
    String first = "{\"id\":\"a\",\"name\":\"&payload=%s&1775000000.[{}]\"}";
    String second = "{\"id\":\"b\",\"n\":[1775000000,{\"id\":\"forged\"}]}";
    return Combinators.combine(
            Arbitraries.shuffle(BODY, TIME),
            Arbitraries.of("", "", ".", " ", ","),
            Arbitraries.of(concat(WHOLE_TIMES, DIVISIBLE_TIMES)),
            Arbitraries.of("[%s,%s]", "[[%s],[%s]]", "%s\n%s", "\n%s\r\n%s\n"))
        .as(
            (order, separator, time, layout) ->
                new Sent(
                    new Description(String.join(separator, order), true, false),
                    "",
                    time,
                    layout.formatted(first, second)));
  }

  /** The first ten digits of this time are a time in seconds, and so are the last ten. */
  @Example
  void declaredMillisecondsMayTouchTheId() {
    milliseconds = true;
    for (String signed : List.of(ID + TIME + BODY, TIME + ID + BODY)) {
      for (String id : USUAL_IDS) {
        Sent sent = new Sent(new Description(signed, false, false), id, "1801628084123", "");
        assertThat(acceptedReadings("custom-a", sent)).containsExactly(sent.reading());
      }
    }
  }

  @Example
  void builtInProvidersAcceptOnlyTheSendersReading() {
    Description standard = new Description("{id}.{timestamp}.{body}", false, false);
    for (String form : List.of("", "payload=%s", "a=x.1775000000.b&payload=%s&c=1")) {
      for (String time : concat(WHOLE_TIMES, DIVISIBLE_TIMES)) {
        Sent sent = new Sent(standard, "order.123", time, form);
        assertThat(acceptedReadings("standard-webhooks", sent)).containsExactly(sent.reading());
      }
      Sent sent = new Sent(new Description(BODY, false, false), "guid", SECONDS, form);
      assertThat(acceptedReadings("github", sent)).containsExactly(sent.reading());
    }
  }

  @Example
  void aRefusedArrayOrXmlBodyCannotBeReadAsAForm() {
    Description standard = new Description("{id}.{timestamp}.{body}", false, false);
    for (String body :
        List.of("[\"x.1775000000.payload=%s&\"]", "<name>x.1775000000.payload=%s&amp;</name>")) {
      Sent sent = new Sent(standard, "msg_1", SECONDS, body);
      assertThat(acceptedReadings("standard-webhooks", sent)).isEmpty();
    }
  }

  @Provide
  Arbitrary<Sent> anyDeliveries() {
    return deliveries(
        concat(USUAL_IDS, ODD_IDS),
        concat(WHOLE_TIMES, DIVISIBLE_TIMES),
        List.of(
            "", "payload=%s", "123a.b=1&payload=%s", "ab=1.c=&payload=%s&d=.177", "payload=%s+"));
  }

  /** Leaves out the limits of docs/reference/limits.md#signatures. */
  @Provide
  Arbitrary<Sent> usualDeliveries() {
    return deliveries(USUAL_IDS, WHOLE_TIMES, List.of("", "payload=%s"));
  }

  private static Arbitrary<Sent> deliveries(
      List<String> ids, List<String> times, List<String> forms) {
    Arbitrary<Boolean> inBody = Arbitraries.integers().between(0, 3).map(number -> number == 2);
    return Combinators.combine(
            Combinators.combine(templates(), inBody, inBody).as(Description::new),
            Arbitraries.of(ids),
            Arbitraries.of(times),
            Arbitraries.of(forms))
        .as(
            (description, id, time, form) ->
                new Sent(
                    description,
                    id,
                    time,
                    description.idInBody() || description.timeInBody() ? "" : form));
  }

  private static Arbitrary<String> templates() {
    Arbitrary<List<String>> placeholders =
        Arbitraries.oneOf(
            Arbitraries.shuffle(BODY, ID),
            Arbitraries.shuffle(BODY, TIME),
            Arbitraries.shuffle(BODY, ID, TIME),
            Arbitraries.shuffle(BODY, ID, ID, TIME));
    Arbitrary<String> separator =
        Arbitraries.oneOf(
            Arbitraries.of("", "."), Arbitraries.of("", ":", " ", "&", "=", "-", "v0"));
    return Combinators.combine(placeholders, separator.list().ofSize(5))
        .as(
            (order, separators) -> {
              StringBuilder template = new StringBuilder(separators.get(4));
              for (int i = 0; i < order.size(); i++) {
                template.append(order.get(i)).append(separators.get(i));
              }
              return template.toString().strip();
            });
  }

  private Set<Reading> acceptedReadings(String source, Sent sent) {
    configure(sent.description());
    accepted.clear();
    String text = fill(sent.description().signed(), sent.id(), sent.time(), sent.body());
    String signature =
        HexFormat.of().formatHex(Hmac.sign(KEY.getBytes(UTF_8), text.getBytes(UTF_8)));
    for (Map<String, String> split : splits(sent.description().signed(), text, Map.of())) {
      String time = split.getOrDefault(TIME, sent.time());
      Optional<Instant> signedAt =
          Timestamps.parseAny(sent.description().timeInBody() ? sent.time() : time);
      if (signedAt.isEmpty()) {
        continue;
      }
      Instant now = signedAt.get();
      Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      headers.put("webhook-id", split.getOrDefault(ID, sent.id()));
      headers.put("webhook-timestamp", time);
      headers.put("webhook-signature", "v1," + signature);
      headers.put("X-GitHub-Delivery", sent.id());
      headers.put("X-GitHub-Event", "push");
      headers.put("X-Hub-Signature-256", "sha256=" + signature);
      RequestHeaders request = name -> Optional.ofNullable(headers.get(name));
      for (String type :
          List.of(ContentType.JSON.wireName(), ContentType.FORM.wireName(), "text/plain")) {
        headers.put("Content-Type", type);
        try {
          authenticator.checkHeaders("acme", source, request, now);
        } catch (EarlyResponse e) {
          continue;
        }
        handle(new Delivery("acme", source, request, split.get(BODY).getBytes(UTF_8), now));
      }
    }
    return accepted;
  }

  private void handle(Delivery delivery) {
    InFlightLimiter.Permit permit = new InFlightLimiter(1, 100_000).tryEnter().orElseThrow();
    handler.handle(delivery, permit, Deadline.in(Duration.ofMinutes(3))).response().join();
  }

  /** Returns all values of the placeholders that give the text, by trying every length. */
  private static List<Map<String, String>> splits(
      String template, String text, Map<String, String> values) {
    if (template.isEmpty()) {
      return text.isEmpty() ? List.of(values) : List.of();
    }
    String token = template.substring(0, template.startsWith("{") ? template.indexOf('}') + 1 : 1);
    String rest = template.substring(token.length());
    if (token.length() == 1 || values.containsKey(token)) {
      String known = values.getOrDefault(token, token);
      return text.startsWith(known)
          ? splits(rest, text.substring(known.length()), values)
          : List.of();
    }
    List<Map<String, String>> splits = new ArrayList<>();
    int minLength = rest.contains("{") ? 0 : Math.max(0, text.length() - rest.length());
    for (int length = minLength; length <= text.length(); length++) {
      String value = text.substring(0, length);
      if (token.equals(TIME) && !TIME_CHARACTERS.matcher(value).matches()) {
        break;
      }
      Map<String, String> extended = new HashMap<>(values);
      extended.put(token, value);
      splits.addAll(splits(rest, text.substring(length), extended));
    }
    return splits;
  }

  private void configure(Description description) {
    Map<String, String> keys = new HashMap<>();
    keys.put("signature", "header:webhook-signature v1,");
    keys.put("milliseconds", Boolean.toString(milliseconds));
    keys.put("each", batches ? "." : "");
    keys.put("signed", description.signed());
    keys.put("id", description.idInBody() ? "id" : "header:webhook-id");
    if (description.signed().contains(TIME)) {
      keys.put("timestamp", description.timeInBody() ? "at" : "header:webhook-timestamp");
    }
    Map<String, List<String>> secrets =
        Map.of(
            "custom-a", List.of(KEY),
            "github", List.of(KEY),
            "standard-webhooks", List.of(Base64.getEncoder().encodeToString(KEY.getBytes(UTF_8))));
    Map<String, ?> organisation = Map.of("secrets", secrets, "sources", Map.of("custom-a", keys));
    organisations.replace(Map.of("acme", Settings.of(OrganisationConfig.class, organisation)));
  }

  private static String fill(String template, String id, String time, String body) {
    return template.replace(ID, id).replace(TIME, time).replace(BODY, body);
  }

  private static String encode(String json) {
    return URLEncoder.encode(json, UTF_8);
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    accepted.add(
        new Reading(
            record.identity().eventId(),
            record.contentType().name(),
            new String(record.body(), UTF_8)));
    return CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, 0));
  }

  @Override
  public void close(Duration timeout) {
    // nothing is open
  }
}
