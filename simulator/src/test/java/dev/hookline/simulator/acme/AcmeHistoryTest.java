package dev.hookline.simulator.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.Webhook;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AcmeHistoryTest {

  /** Computed with the simulator of release 0.7.0. */
  private static final String DIGEST_OF_RELEASE =
      "778379c6b9b7781e43a7b7d09194f325cad49508f825e3019eb9218a81d6e7b4";

  /** Otherwise the demo would mix two different companies in a data directory of that release. */
  @Test
  void continuesAHistoryOfAnEarlierRelease() throws NoSuchAlgorithmException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    AcmeHistory history = new AcmeHistory(LocalDate.of(2026, 6, 15));
    for (Webhook webhook : history.until(Instant.parse("2026-08-01T00:00:00Z"))) {
      digest.update((webhook.deliveryId() + webhook.eventType() + webhook.at()).getBytes(UTF_8));
    }

    assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(DIGEST_OF_RELEASE);
  }

  @Test
  void doesNotContinueAHistoryThatItCannotGenerate() {
    assertThat(AcmeHistory.ofRepository(repositoryOf("2026-06-16"))).isPresent();
    assertThat(AcmeHistory.ofRepository(repositoryOf("2026-06-15"))).isEmpty();
  }

  private static long repositoryOf(String idDay) {
    long day = LocalDate.parse(idDay).toEpochDay();
    return LongStream.iterate(0, id -> id + 100_000_000)
        .filter(id -> SimulatedOrganisation.ownerOf(id) == day)
        .findFirst()
        .orElseThrow();
  }
}
