package dev.hookline.gateway.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.gateway.respond.WebhookResponse;
import java.time.Duration;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class RecentFailuresTest {

  private static final EventIdentity IDENTITY = new EventIdentity("acme", "github", "guid");
  private static final WebhookResponse STORED = WebhookResponse.accepted(IDENTITY);
  private static final WebhookResponse FAILED = WebhookResponse.notConfirmed(IDENTITY, "again");

  private Duration now = Duration.ZERO;
  private final RecentFailures failures = new RecentFailures(() -> now.toNanos());

  private void oncePerSecond(int seconds, IntFunction<WebhookResponse> response) {
    for (int second = 0; second < seconds; second++) {
      failures.record(response.apply(second));
      now = now.plusSeconds(1);
    }
  }

  @Test
  void reportsATenthForAMinuteWithItsCauseUntilSoonAfterItsEnd() {
    oncePerSecond(600, second -> STORED);
    failures.recordCause("partition 3 on broker 2");
    oncePerSecond(60, second -> second % 10 == 9 ? FAILED : STORED);

    assertThat(failures.describe().orElseThrow())
        .hasToString("{\"failed\":6,\"deliveries\":59,\"cause\":\"partition 3 on broker 2\"}");

    oncePerSecond(30, second -> STORED);
    assertThat(failures.describe()).isEmpty();
  }

  @Test
  void ignoresAShortOutage() {
    oncePerSecond(25, second -> FAILED);

    assertThat(failures.describe()).isEmpty();
  }

  @Test
  void ignoresRareFailures() {
    oncePerSecond(60, second -> second % 40 == 10 ? FAILED : STORED);

    assertThat(failures.describe()).isEmpty();
  }

  @Test
  void ignoresTheRateLimit() {
    oncePerSecond(60, second -> WebhookResponse.rateLimited("acme", Duration.ofSeconds(1)));

    assertThat(failures.describe()).isEmpty();
  }

  @Test
  void reportsAQuietGatewayThatStoresNothingUntilItStoresAnEvent() {
    failures.record(FAILED);
    now = now.plusMinutes(10);
    failures.record(WebhookResponse.duplicate(IDENTITY));
    failures.record(FAILED);
    assertThat(failures.describe()).isPresent();

    failures.record(STORED);
    assertThat(failures.describe()).isEmpty();
  }
}
