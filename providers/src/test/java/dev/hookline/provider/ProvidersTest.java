package dev.hookline.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests that every registered provider must pass. */
class ProvidersTest {

  private static final Instant NOW = Instant.parse("2026-03-02T12:00:00Z");

  /** A secret that is also valid base64, so that every provider can sign with it. */
  private static final Secret SECRET = new Secret("unconfiguredunconfiguredunconfig");

  static Collection<Provider> all() {
    return Providers.all().values();
  }

  private static OutgoingWebhook webhook(byte[] body) {
    return new OutgoingWebhook("some_type", "d-1", "h-1", body, NOW);
  }

  private static Delivery sent(Provider provider, byte[] body) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(provider.sign(webhook(body), SECRET));
    return new Delivery(
        "acme",
        provider.name(),
        name -> Optional.ofNullable(headers.get(name)),
        body,
        NOW,
        provider.path("acme", "some_type").contains("some_type") ? "some_type" : "");
  }

  private static byte[] body(Provider provider) {
    return provider
        .eventTypeField()
        .map(
            field ->
                "{\""
                    + field.replace(".", "\":{\"")
                    + "\":\"some_type\""
                    + "}".repeat(field.split("\\.", -1).length))
        .orElse("{}")
        .getBytes(UTF_8);
  }

  @ParameterizedTest
  @MethodSource("all")
  void hasAValidSourceName(Provider provider) {
    assertThat(EventIdentity.isSource(provider.name())).isTrue();
    assertThat(Providers.find(provider.name())).containsSame(provider);
  }

  @ParameterizedTest
  @MethodSource("all")
  void verifiesAndIdentifiesWhatItSigns(Provider provider) {
    Delivery delivery = sent(provider, body(provider));

    assertThat(provider.validateSecret(SECRET)).isEmpty();
    assertThat(provider.validateSignatureHeaders(delivery.headers(), NOW)).isEmpty();
    assertThat(provider.verifySignature(delivery, List.of(new Secret("othersecret1"), SECRET)))
        .isTrue();
    assertThat(provider.identify(delivery, ContentType.JSON))
        .isInstanceOfSatisfying(
            Identified.class,
            identified -> {
              assertThat(identified.deliveryId()).isEqualTo("d-1");
              assertThat(identified.eventId())
                  .isEqualTo(provider.eventId(webhook(delivery.body())));
              assertThat(identified.eventType()).isEqualTo("some_type");
            });
  }

  @ParameterizedTest
  @MethodSource("all")
  void rejectsAChangedBodyAWrongSecretAndMissingHeaders(Provider provider) {
    Delivery delivery = sent(provider, body(provider));
    Delivery changed =
        new Delivery("acme", provider.name(), delivery.headers(), "{ }".getBytes(UTF_8), NOW);

    assertThat(provider.verifySignature(changed, List.of(SECRET)))
        .as("only a bearer token does not cover the body")
        .isEqualTo(provider.usesBearerToken());
    assertThat(provider.verifySignature(delivery, List.of(new Secret("othersecret1")))).isFalse();
    assertThat(provider.verifySignature(delivery, List.of())).isFalse();
    assertThat(provider.validateSignatureHeaders(name -> Optional.empty(), NOW)).isPresent();
  }

  @ParameterizedTest
  @MethodSource("all")
  void extractsNoTimeAndNoCreditFromAnEmptyPayload(Provider provider) throws IOException {
    ExtractedEvent extracted =
        provider.extract(
            "unheard_of",
            FieldReader.read(
                ContentType.JSON, "{}".getBytes(UTF_8), provider.requiredFields("unheard_of")));

    assertThat(extracted.time()).isEmpty();
    assertThat(extracted.credit()).isEqualTo(NormalizedEvent.Credit.NOTHING);
  }

  @ParameterizedTest
  @MethodSource("all")
  void hasASectionWithItsUrlInTheDocs(Provider provider) throws IOException {
    Path page = Checkout.root().resolve("docs/connect/webhooks.md");

    assertThat(List.of(Files.readString(page).split("\n## ")))
        .as("docs/connect/webhooks.md needs a section that says how to set up %s", provider.name())
        .filteredOn(section -> !section.startsWith("#"))
        .anyMatch(
            section ->
                section.contains(provider.path("my-company", "deployment"))
                    && section.toLowerCase(Locale.ROOT).contains("secret"));
  }
}
