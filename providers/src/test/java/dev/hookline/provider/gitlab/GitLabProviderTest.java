package dev.hookline.provider.gitlab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GitLabProviderTest {

  private static final Provider GITLAB = new GitLabProvider();
  private static final Secret SIGNING_TOKEN = new Secret("whsec_" + "abcd".repeat(8));
  private static final List<Secret> SECRETS = List.of(new Secret("my-token"), SIGNING_TOKEN);
  private static final byte[] BODY = "{\"event_name\":\"subgroup_create\"}".getBytes(UTF_8);

  @Test
  void onlyTheWholeSecretTokenIsAccepted() {
    assertThat(List.of("my-token", "my-toke", "my-token2", ""))
        .filteredOn(token -> accepts(Map.of("X-Gitlab-Token", token)))
        .containsExactly("my-token");
  }

  @Test
  void aWrongTokenDoesNotLetAnOldSignaturePass() {
    assertThat(accepts(signedWithWrongToken(Bodies.RECEIVED))).isTrue();
    assertThat(accepts(signedWithWrongToken(Bodies.RECEIVED.minusSeconds(301)))).isFalse();
  }

  @Test
  void theIdsOfAGroupHookAndAProjectHookDoNotChangeTheIdentity() {
    assertThat(eventId(Map.of("webhook-id", "a", "Idempotency-Key", "a")))
        .isEqualTo(eventId(Map.of("Idempotency-Key", "b")))
        .isEqualTo(eventId(Map.of("X-Gitlab-Event-UUID", "c")))
        .isEqualTo(ContentHash.ofEvent("subgroup_create", BODY));
  }

  private static Map<String, String> signedWithWrongToken(Instant at) {
    Map<String, String> headers =
        new HashMap<>(GITLAB.sign(new OutgoingWebhook("", "a", "", BODY, at), SIGNING_TOKEN));
    headers.put("X-Gitlab-Token", "wrong");
    return headers;
  }

  private static boolean accepts(Map<String, String> headers) {
    Delivery delivery = delivery(headers);
    return GITLAB.validateSignatureHeaders(delivery.headers(), Bodies.RECEIVED).isEmpty()
        && GITLAB.verifySignature(delivery, SECRETS);
  }

  private static String eventId(Map<String, String> headers) {
    Identification result = GITLAB.identify(delivery(headers), ContentType.JSON);
    return result instanceof Identification.Identified identified
        ? identified.eventId()
        : ((Identification.Unidentified) result).detail();
  }

  private static Delivery delivery(Map<String, String> headers) {
    return new Delivery(
        "acme", "gitlab", name -> Optional.ofNullable(headers.get(name)), BODY, Bodies.RECEIVED);
  }
}
