package dev.hookline.provider.custom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.contract.ContentType;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.secrets.ConnectedSecrets;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SourceDescriptionTest {

  private static final Instant NOW = Instant.parse("2026-03-02T12:00:00Z");

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          id: id                                                     | signature     | is missing
          signature: data.signature                                  | signature     | must be a header
          signature: 'Header:S'                                      | signature     | with an optional prefix
          signature: 'header:'                                       | signature     | with an optional prefix
          signature: 'header:S', id: 'items[0].id'                   | id            | without arrays
          signature: 'header:S', type: '$.type'                      | type          | such as data.id
          signature: 'header:S', time: 'a..b'                        | time          | such as data.id
          signature: 'header:S', algorithm: md5                      | algorithm     | sha256 or sha1
          signature: 'header:S', key: hex                            | key           | text or base64
          signature: 'header:S', singed: '{body}'                    | singed        | did you mean signed
          signature: 'header:S', signed: 'v0'                        | signed        | must have {body} once
          signature: 'header:S', signed: '{body}{body}'              | signed        | must have {body} once
          signature: 'header:S', signed: '{url}{body}'               | signed        | must have {body} once
          signature: 'header:S', signed: '{id}.{body}'               | id            | is missing
          signature: 'header:S', signed: '{timestamp}.{body}'        | timestamp     | is missing
          signature: 'header:S', timestamp: 'header:T'               | signed        | lacks {timestamp}
          signature: 'header:S', timestamp: sent                     | id            | a new event
          signature: 'header:S', id: i, timestamp: t, time: t        | time          | differs in a retry
          signature: 'header:S', echo: challenge                     | echo          | needs 'id'
          signature: 'header:S', retriesDiffer: true                 | retriesDiffer | needs 'id'
          signature: 'header:S', echo: 'header:Challenge'            | echo          | top-level field
          signature: token, signed: 'a{body}'                        | signature     | nothing is signed
          signature: token, each: ., id: 'header:I'                  | id            | field of the element
          signature: token, each: 'header:E'                         | each          | a path in the body
          signature: token, each: ., id: i, echo: c                  | echo          | for a handshake
          signature: token, timeUnit: nanoseconds                    | timeUnit      | needs 'time'
          signature: 'header:S', each: ., id: i, timestamp: t        | timestamp     | must be a header
          signature: header:S, each: ., id: i, signed: '{id}{body}'  | signed        | needs one id
          signature: 'header:S', id: [a, b], signed: '{id}{body}'    | signed        | needs one id
          signature: token, id: i, hash: email                       | hash          | needs brackets
          signature: token, hash: [a]                                | hash          | needs 'id'
          signature: token, id: i, optional: id, hash: [a]           | hash          | would count once
          signature: token, id: a.b, hash: [a]                       | hash          | covers the body's field a.b
          signature: token, id: i, hash: ['user/email']              | hash          | really named so
          signature: 'header:S', algorithm: sha1, hash: sha1         | hash          | must be a list
          redact: a                                                  | signature     | Only a shipped source
          signature: token, redact: a                                | redact        | needs 'id'
          signature: token, id: i, optional: id, redact: a           | redact        | would count once
          signature: token, id: a.b, redact: a                       | redact        | covers the body's field a.b
          signature: token, id: i, type: [t, a.b], redact: '*.b'     | redact        | covers the body's field a.b
          signature: token, id: i, time: t, redact: ['*']            | redact        | covers
          signature: token, id: i, redact: 'items[].a'               | redact        | such as data.id
          signature: token, id: i, redact: "tags['a.b']"             | redact        | such as data.id
          signature: token, id: i, redact: "user/email"              | redact        | really named so
          signature: token, id: i, redact: "items.#.email"           | redact        | really named so
          signature: token, id: i, redact: "items.-1.email"          | redact        | really named so
          signature: token, id: i, redact: "user->email"             | redact        | really named so
          signature: token, id: i, redact: "email;phone"             | redact        | really named so
          signature: token, id: i, redact: 'tags[a.b]'               | redact        | such as data.id
          signature: token, id: i, redact: 'items[-1]'               | redact        | such as data.id
          signature: token, id: i, redact: 'tags."a.b"'              | redact        | write it as
          signature: token, id: i, redact: 'a, b'                    | redact        | write it as
          signature: token, id: i, redact: '/a/b'                    | redact        | write it as
          signature: token, id: i, redact: '$["a"]'                  | redact        | write it as
          signature: token, id: i, redact: '[*].a'                   | redact        | write it as
          signature: token, id: '["a.b"]', redact: a.b               | redact        | covers
          signature: token, each: b, id: i, redact: 'b[*].ip'        | redact        | remove 'b.*.'
          signature: token, each: 'b.*'                              | each          | without arrays
          signature: token, id: i, redact: '*_email'                 | redact        | a whole name
          signature: token, id: i, redact: '$.a'                     | redact        | such as data.id
          signature: token, each: b, id: i, redact: 'b.*.ip'         | redact        | remove 'b.*.'
          signature: token, tokenField: a.b                          | tokenField    | top-level field
          signature: token, id: key, tokenField: key                 | tokenField    | covers
          signature: 'header:S', tokenField: key                     | tokenField    | needs 'signature: token'
          signature: 'header:S', cloudEvents: true                   | cloudEvents   | needs 'signature: token'
          signature: token, pathSuffix: batch                        | pathSuffix    | such as /v1/batch
          signature: token, sharedId: [a, b]                         | sharedId      | needs 'id'
          signature: token, id: i, sharedId: a, each: .              | sharedId      | no 'each'
          signature: token, id: i, sharedId: 'a[0]'                  | sharedId      | without arrays
          signature: token, response: ok                             | response      | a JSON object in quotes
          signature: token, response: '[1]'                          | response      | a JSON object in quotes
          signature: token, response: '{"a": 1} x'                   | response      | a JSON object in quotes
          signature: token, response: '{"accepted": true}'           | response      | the gateway sets
          """)
  void anErrorNamesItsKey(String keys, String key, String error) {
    assertThatThrownBy(() -> load("custom-a: [s]", "custom-a: {" + keys + "}"))
        .isInstanceOf(SettingException.class)
        .hasMessageContainingAll("sources.custom-a." + key + ":", error);
  }

  @Test
  void theNameAndTheSecretAreValidated() {
    assertThatThrownBy(() -> load("github: [s]", "github: {signature: 'header:S'}"))
        .hasMessageContainingAll("sources.github", "custom-billing");
    assertThatThrownBy(() -> load("custom-a: [s]", ""))
        .hasMessageContainingAll("secrets.custom-a", "custom-stripe", "'sources'");
    assertThatThrownBy(() -> load("custom-svix: [password]", ""))
        .hasMessageContainingAll("secrets.custom-svix[0]", "base64");
  }

  @Test
  void aShippedSourceCanBeExtendedOnlyByARedactionThatSuitsIt() {
    assertThatThrownBy(() -> load("custom-sentry: [s]", "custom-sentry: {redact: a}"))
        .hasMessageContainingAll("sources.custom-sentry.redact", "needs 'id'");
    assertThatThrownBy(() -> load("custom-stripe: [s]", "custom-stripe: {redact: a, id: b}"))
        .hasMessageContainingAll("sources.custom-stripe.signature", "is missing");
  }

  @Test
  void onlyAStoredConnectionMayNameTheAlgorithmHash(@TempDir Path connections) throws IOException {
    Files.writeString(
        connections.resolve("acme.custom-shop.yaml"),
        "webhook: {secrets: [0123456789abcdef0123456789abcdef]}\ndescription: {signature: 'header:S', hash: sha1}");

    assertThat(
            ConnectedSecrets.addTo(Map.of(), new ConnectionStore(connections))
                .get("acme")
                .sources()
                .get("custom-shop"))
        .isEqualTo(
            Settings.of(
                SourceDescription.class, Map.of("signature", "header:S", "algorithm", "sha1")));
    assertThatThrownBy(
            () -> load("custom-shop: [s]", "custom-shop: {signature: 'header:S', hash: sha1}"))
        .hasMessageContainingAll("custom-shop.hash", "rename it to 'algorithm'");
  }

  @Test
  void hashNamesPathsWithBrackets() {
    SourceDescription sha1 = Settings.of(SourceDescription.class, Map.of("algorithm", "sha1"));
    SourceDescription list = Settings.of(SourceDescription.class, Map.of("hash", List.of("sha1")));

    assertThat(CustomSources.resolve("custom-stripe", list).hash()).containsExactly("sha1");
    assertThat(list.algorithm()).isEqualTo(SourceDescription.Hash.SHA256);
    assertThat(sha1.alsoRedacting(list).hash()).containsExactly("sha1");
  }

  private void load(String secrets, String sources) throws IOException {
    String yaml = "secrets: {%s}\nsources: {%s}".formatted(secrets, sources);
    Settings.load(
        Files.writeString(directory.resolve("org.yaml"), yaml), OrganisationConfig.class, Map.of());
  }

  static Set<String> shipped() {
    return CustomSources.shipped().keySet();
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void aShippedSenderVerifiesAndIdentifiesWhatItSigns(String source) {
    Provider provider = Providers.find(source).orElseThrow();
    Secret secret = new Secret("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
    String type = source.equals("custom-slack") ? "{\"type\":\"t\"}" : "\"t\"";
    byte[] body =
        "{\"id\":1,\"event_id\":2,\"sg_event_id\":3,\"uuid\":4,\"messageId\":5,\"eventType\":\"t\",\"type\":\"t\",\"event_type\":\"t\",\"event\":%s}"
            .formatted(type)
            .getBytes(UTF_8);
    OutgoingWebhook webhook = new OutgoingWebhook("t", "d-1", "", body, NOW);
    Map<String, String> headers = provider.sign(webhook, secret);
    Delivery delivery =
        new Delivery("acme", source, name -> Optional.ofNullable(headers.get(name)), body, NOW);

    assertThat(provider.validateSignatureHeaders(delivery.headers(), NOW)).isEmpty();
    assertThat(provider.verifySignature(delivery, List.of(secret))).isTrue();
    Identified identified = (Identified) provider.identify(delivery, ContentType.JSON);
    assertThat(identified.eventId()).isEqualTo(provider.eventId(webhook));
    assertThat(identified.eventType()).isIn("t", "t.t");
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void theDocsSayWhatAShippedDescriptionWasCheckedAgainst(String source) throws IOException {
    Path root = Checkout.root();

    assertThat(Files.readString(root.resolve("docs/reference/sources.md")))
        .contains("| `" + source.substring(CustomSources.PREFIX.length()) + "` |");
  }
}
