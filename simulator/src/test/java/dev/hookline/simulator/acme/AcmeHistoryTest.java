package dev.hookline.simulator.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.simulator.organisation.Webhook;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcmeHistoryTest {

  /** Computed with the simulator of release 0.1.0. */
  private static final String DIGEST_OF_RELEASE =
      "df2e466ff7467bd07b3554f811bc714b0107e56fdce5faaac8611f67648c677d";

  /**
   * Strings that identify each kind of webhook from {@link Noise}, which release 0.1.0 did not
   * generate.
   */
  private static final List<String> NOISE =
      List.of("pull_request_target", "\"schedule\"", "\"dynamic\"", "hierarchyLevel", "old-shop");

  /** Otherwise the demo would mix two different companies in a data directory of that release. */
  @Test
  void continuesAHistoryOfTheFirstRelease() throws NoSuchAlgorithmException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    AcmeHistory history = new AcmeHistory(LocalDate.of(2026, 6, 15).toEpochDay());
    for (Webhook webhook : history.until(Instant.parse("2026-08-01T00:00:00Z"))) {
      if (!isNoise(webhook)) {
        digest.update((webhook.deliveryId() + webhook.eventType() + webhook.at()).getBytes(UTF_8));
      }
    }

    assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(DIGEST_OF_RELEASE);
  }

  private static boolean isNoise(Webhook webhook) {
    return NOISE.stream().anyMatch(new String(webhook.body(), UTF_8)::contains);
  }
}
