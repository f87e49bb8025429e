package dev.hookline.provider.standardwebhooks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentType;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.Identification;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.SignatureError;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StandardWebhooksProviderTest {

  private static final StandardWebhooksProvider PROVIDER = new StandardWebhooksProvider();

  /** The example that the specification's own libraries are tested with. */
  private static final Secret SECRET = new Secret("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");

  private static final String ID = "msg_p5jXN8AQM9LWM0D4loKWxJek";
  private static final Instant SENT = Instant.ofEpochSecond(1_614_265_330);
  private static final byte[] BODY = "{\"test\": 2432232314}".getBytes(UTF_8);
  private static final String SIGNATURE = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

  private static Map<String, String> headers() {
    return new HashMap<>(
        Map.of(
            "webhook-id", ID, "webhook-timestamp", "1614265330", "webhook-signature", SIGNATURE));
  }

  private static Delivery delivery(Map<String, String> headers, byte[] body) {
    return new Delivery(
        "acme",
        StandardWebhooksProvider.NAME,
        name -> Optional.ofNullable(headers.get(name)),
        body,
        SENT);
  }

  private static Optional<String> headerError(Map<String, String> headers, Instant receivedAt) {
    return PROVIDER
        .validateSignatureHeaders(name -> Optional.ofNullable(headers.get(name)), receivedAt)
        .map(SignatureError::message);
  }

  @Test
  void signsAndVerifiesThePublishedExample() {
    assertThat(PROVIDER.sign(new OutgoingWebhook("", ID, "", BODY, SENT), SECRET))
        .isEqualTo(headers());
    assertThat(headerError(headers(), SENT)).isEmpty();
    assertThat(PROVIDER.verifySignature(delivery(headers(), BODY), List.of(SECRET))).isTrue();
  }

  @Test
  void theSecretsPrefixIsNotPartOfTheKey() {
    Secret bare = new Secret("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
    assertThat(PROVIDER.verifySignature(delivery(headers(), BODY), List.of(bare))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "v1,Ceo5qEr07ixe2NLpvHk3FH9bwy/WavXrAFQ/9tdO6mc= " + SIGNATURE,
        SIGNATURE + " v1,Ceo5qEr07ixe2NLpvHk3FH9bwy/WavXrAFQ/9tdO6mc=",
        "v1a,not-read v1, , v1 " + SIGNATURE,
      })
  void acceptsAnyOfSeveralSignaturesDuringARotation(String signatures) {
    Map<String, String> headers = headers();
    headers.put("webhook-signature", signatures);
    assertThat(headerError(headers, SENT)).isEmpty();
    assertThat(PROVIDER.verifySignature(delivery(headers, BODY), List.of(SECRET))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "v1,",
        "v2,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
        "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=extra",
        "xv1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
        "v1,g0hM9SsE-OTPJTGt_tmIKtSyZlE3uFJELVlNIOLJ1OE="
      })
  void rejectsAMalformedSignature(String signature) {
    Map<String, String> headers = headers();
    headers.put("webhook-signature", signature);
    assertThat(headerError(headers, SENT)).get().asString().contains("webhook-signature must hold");
    assertThat(PROVIDER.verifySignature(delivery(headers, BODY), List.of(SECRET))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"webhook-id,msg_other", "webhook-timestamp,1614265331"})
  void theSignatureCoversIdAndTimestamp(String header, String value) {
    Map<String, String> headers = headers();
    headers.put(header, value);
    assertThat(PROVIDER.verifySignature(delivery(headers, BODY), List.of(SECRET))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"webhook-id", "webhook-timestamp", "webhook-signature"})
  void aMissingHeaderIsNamedBeforeTheBodyIsRead(String name) {
    Map<String, String> headers = headers();
    headers.remove(name);
    assertThat(headerError(headers, SENT)).contains("header " + name + " is missing");
  }

  @Test
  void aCapturedDeliveryIsRejectedAfterFiveMinutes() {
    assertThat(headerError(headers(), SENT.plusSeconds(300))).isEmpty();
    assertThat(headerError(headers(), SENT.minusSeconds(300))).isEmpty();
    assertThat(headerError(headers(), SENT.plusSeconds(301)))
        .get()
        .asString()
        .contains("301 s behind");
    assertThat(headerError(headers(), SENT.minusSeconds(301)))
        .get()
        .asString()
        .contains("301 s ahead");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-1", "1e9", "2021-02-25 15:02", "99999999999"})
  void reportsAnInvalidTimestamp(String timestamp) {
    Map<String, String> headers = headers();
    headers.put("webhook-timestamp", timestamp);
    assertThat(headerError(headers, SENT)).get().asString().contains("seconds since 1970");
  }

  @ParameterizedTest
  @ValueSource(strings = {"whsec_", "whsec_no base64", "demo-secret", "password"})
  void rejectsASecretThatCanNeverMatch(String secret) {
    assertThat(PROVIDER.validateSecret(new Secret(secret)))
        .get()
        .asString()
        .contains("whsec_ and base64")
        .doesNotContain("demo");
  }

  @Test
  void theIdIsTheIdentityAndTheBodyNamesTheType() {
    byte[] body = "{\"data\":{\"type\":\"inner\"},\"type\":\"user.created\"}".getBytes(UTF_8);
    assertThat(PROVIDER.identify(delivery(headers(), body), ContentType.JSON))
        .isEqualTo(new Identified(ID, "", ID, "user.created"));
  }

  @Test
  void aBodyWithoutAUsableTypeIsAnEvent() {
    for (String body : List.of("{}", "{\"type\":{\"id\":1}}", "{\"type\":\"\"}")) {
      assertThat(PROVIDER.identify(delivery(headers(), body.getBytes(UTF_8)), ContentType.JSON))
          .isEqualTo(new Identified(ID, "", ID, "event"));
    }
  }

  @Test
  void reportsAnInvalidId() {
    Map<String, String> headers = headers();
    headers.put("webhook-id", "two words");
    assertThat(PROVIDER.identify(delivery(headers, BODY), ContentType.JSON))
        .isInstanceOfSatisfying(
            Identification.Unidentified.class,
            blank -> assertThat(blank.detail()).contains("webhook-id must be 1 to 255"));
  }

  @Test
  void usesTheTimestampOfTheBody() {
    NormalizedEvent event = normalize("contact.created");
    assertThat(event.time().source()).isEqualTo(EventTimeSource.PAYLOAD);
    assertThat(event.time().eventTime()).isEqualTo(Instant.parse("2026-03-01T20:26:10.344Z"));
    assertThat(event.receipt().eventType()).isEqualTo("contact.created");
    assertThat(event.credit()).isEqualTo(NormalizedEvent.Credit.NOTHING);
  }

  @Test
  void fallsBackToTheTimeOfReceipt() {
    NormalizedEvent event = normalize("contact.without_time");
    assertThat(event.time().source()).isEqualTo(EventTimeSource.RECEIVED);
    assertThat(event.time().eventTime()).isEqualTo(Bodies.RECEIVED);
  }

  @Test
  void aDateWithoutSeparatorsIsNotAUnixTime() {
    byte[] body = "{\"type\":\"a.b\",\"timestamp\":20260304}".getBytes(UTF_8);
    NormalizedEvent event = Bodies.normalize(StandardWebhooksProvider.NAME, "a.b", body);
    assertThat(event.time().source()).isEqualTo(EventTimeSource.RECEIVED);
  }

  private static NormalizedEvent normalize(String body) {
    return Bodies.normalize(
        StandardWebhooksProvider.NAME, body, Bodies.own("standardwebhooks/" + body));
  }
}
