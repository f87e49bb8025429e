package dev.hookline.simulator.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.simulator.organisation.Webhook;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class AcmeHistoryTest {

  /** Computed with the simulator of release 0.1.0. */
  private static final String DIGEST_OF_RELEASE =
      "0c2d1cbd30ea704e5150ef7d9909e4e09fbaa99f01a25aae4ed1d0891719ab91";

  /** Otherwise the demo would mix two different companies in a home of that release. */
  @Test
  void sendsTheSameWebhooksAsTheFirstRelease() throws NoSuchAlgorithmException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    AcmeHistory history = new AcmeHistory(LocalDate.of(2026, 6, 15));
    for (Webhook webhook : history.until(Instant.parse("2026-08-01T00:00:00Z"))) {
      digest.update(webhook.deliveryId().getBytes(UTF_8));
      digest.update(webhook.body());
    }

    assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(DIGEST_OF_RELEASE);
  }
}
