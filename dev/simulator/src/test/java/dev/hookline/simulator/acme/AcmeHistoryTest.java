package dev.hookline.simulator.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.simulator.organisation.Webhook;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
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

  @Test
  void hasEachKindOfNoiseInFewWebhooks() {
    List<Webhook> all =
        new AcmeHistory(LocalDate.of(2026, 6, 15)).until(Instant.parse("2026-06-15T00:00:00Z"));
    List<String> noise =
        all.stream()
            .filter(AcmeHistoryTest::isNoise)
            .map(webhook -> new String(webhook.body(), UTF_8))
            .toList();

    assertThat(all).map(Webhook::deliveryId).doesNotHaveDuplicates();
    assertThat(noise.size()).isLessThan(all.size() / 11);
    assertThat(String.join("", noise))
        .contains(NOISE)
        .contains("\"failure\"", "\"Done\"", "\"archived\":true");
  }

  private static boolean isNoise(Webhook webhook) {
    return NOISE.stream().anyMatch(new String(webhook.body(), UTF_8)::contains);
  }

  /** The demo and its test run on any day. ISO week 53 of 2026 ends on 3 January 2027. */
  @Test
  void theTurnOfAYearChangesNothingButTheDates() {
    assertThat(historyOf(LocalDate.of(2027, 1, 1))).isEqualTo(historyOf(LocalDate.of(2026, 6, 19)));
  }

  /**
   * Returns the type of each webhook up to the end of the day's week, together with how long before
   * that end it occurs.
   */
  private static List<String> historyOf(LocalDate day) {
    Instant end = day.with(DayOfWeek.MONDAY).plusWeeks(1).atStartOfDay(ZoneOffset.UTC).toInstant();
    return new AcmeHistory(day)
        .until(end).stream()
            .map(webhook -> webhook.eventType() + " " + Duration.between(webhook.at(), end))
            .toList();
  }
}
