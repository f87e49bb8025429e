package dev.hookline.provider.pagerduty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.RequestHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PagerDutyProviderTest {

  /** From {@code printf '{}' | openssl dgst -sha256 -hmac secret}. */
  private static final String HMAC =
      "77325902caca812dc259733aacd046b73817372c777b8d95b402647474516e13";

  @Test
  void anySignatureOfVersionOneInTheListMayMatch() {
    String other = "v1=" + "0".repeat(64);
    assertThat(verifySignature(other + ",v1=" + HMAC)).isTrue();
    assertThat(verifySignature(other + ",v2=" + HMAC)).isFalse();
  }

  private static boolean verifySignature(String signatures) {
    RequestHeaders headers =
        name -> Optional.ofNullable(Map.of("X-PagerDuty-Signature", signatures).get(name));
    Delivery delivery =
        new Delivery("acme", "pagerduty", headers, "{}".getBytes(UTF_8), Bodies.RECEIVED);
    return new PagerDutyProvider().verifySignature(delivery, List.of(new Secret("secret")));
  }
}
