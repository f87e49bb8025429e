package dev.hookline.worker.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.alerts.DestinationConfig;
import dev.hookline.config.Settings;
import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.LeasedMessage;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.MessageState;
import dev.hookline.worker.send.SendOutcome.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryScheduleTest {
  private static final DestinationConfig DEFAULTS = Settings.of(DestinationConfig.class, Map.of());
  private static final SendOutcome FAILED = Result.FAILED.because("");

  private final RetrySchedule schedule = RetrySchedule.of("team", DEFAULTS);
  private final DestinationCircuit circuit = new DestinationCircuit(Duration.ofHours(1));

  static LeasedMessage message(int attempts) {
    return new LeasedMessage(
        UUID.randomUUID(),
        UUID.randomUUID(),
        "../a b?",
        Map.of(),
        "{}".getBytes(UTF_8),
        Instant.EPOCH,
        attempts,
        false);
  }

  @Test
  void tenAttemptsWithDoublingDelaysOutlastAnHour() {
    Duration total = Duration.ZERO;
    for (int n = 1; n < 10; n++) {
      DestinationQueue.Attempt attempt = schedule.after(message(n - 1), FAILED);
      assertThat(attempt.state()).isEqualTo(MessageState.PENDING);
      assertThat(attempt.delay().toMillis()).isBetween(5_000L << n, 6_250L << n);
      total = total.plus(attempt.delay());
    }
    assertThat(total).isGreaterThan(Duration.ofHours(1));
    assertThat(schedule.after(message(9), FAILED).state()).isEqualTo(MessageState.FAILED);
    assertThat(
            Stream.generate(() -> schedule.after(message(5), FAILED).delay()).limit(10).distinct())
        .as("jitter")
        .hasSizeGreaterThan(1);
  }

  @Test
  void anEventNeverFails() {
    DestinationQueue.Attempt attempt =
        RetrySchedule.of(Message.EVENTS, DEFAULTS).after(message(1_000_000), FAILED);
    assertThat(attempt.state()).isEqualTo(MessageState.PENDING);
    assertThat(attempt.delay()).hasSeconds(10);
  }

  @Test
  void retryAfterDelaysTheMessageAndPausesTheDestination() {
    SendOutcome busy = new SendOutcome(Result.FAILED, "", Duration.ofSeconds(90));
    assertThat(schedule.after(message(0), busy).delay()).hasSeconds(90);
    circuit.record(busy);
    circuit.record(Result.CONFIRMED.because(""));
    assertThat(circuit.permits(8)).isZero();

    DestinationCircuit brieflyPaused = new DestinationCircuit(Duration.ofHours(1));
    brieflyPaused.record(new SendOutcome(Result.FAILED, "", Duration.ofMillis(20)));
    awaitPermits(brieflyPaused, 8);
  }

  @Test
  void theCircuitOpensAtSevenFailuresOfTen() {
    "xx..xx..xxxx"
        .chars()
        .forEach(sign -> circuit.record(sign == 'x' ? FAILED : Result.CONFIRMED.because("")));
    assertThat(circuit.permits(8)).isEqualTo(8);
    circuit.record(FAILED);
    assertThat(circuit.permits(8)).isZero();
  }

  @Test
  void anOpenCircuitAllowsOneProbeAfterItsIntervalAndClosesIfThatSucceeds() {
    assertThat(schedule.probeInterval()).hasMinutes(1);
    DestinationCircuit probing = new DestinationCircuit(Duration.ofMillis(20));
    Collections.nCopies(7, FAILED).forEach(probing::record);
    awaitPermits(probing, 1);
    probing.record(FAILED);
    awaitPermits(probing, 1);
    probing.record(Result.CONFIRMED.because(""));
    assertThat(probing.permits(8)).isEqualTo(8);
  }

  @Test
  void rejectedMessagesAreRetriedAndLeaveTheCircuitClosed() {
    SendOutcome rejected = Result.REJECTED.because("");
    Collections.nCopies(10, rejected).forEach(circuit::record);
    assertThat(circuit.permits(8)).isEqualTo(8);
    assertThat(schedule.after(message(0), rejected).state()).isEqualTo(MessageState.PENDING);
  }

  private static void awaitPermits(DestinationCircuit circuit, int expected) {
    await().atMost(Duration.ofMinutes(1)).until(() -> circuit.permits(8) == expected);
  }
}
