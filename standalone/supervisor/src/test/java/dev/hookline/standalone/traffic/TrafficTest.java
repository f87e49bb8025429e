package dev.hookline.standalone.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.cli.send.FakeGateway;
import dev.hookline.cli.send.FakeGateway.Answers;
import dev.hookline.cli.send.SilentServer;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.Request;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.ScheduledDelivery.Repeat;
import dev.hookline.standalone.traffic.ScheduledDelivery.Start;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrafficTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /**
   * A long response timeout for tests that count attempts, where a timeout would add an attempt.
   */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);

  private static final int AT_ONCE = 16;

  @TempDir Path directory;
  private final AtomicInteger made = new AtomicInteger();
  private HistoryLog log;

  @BeforeEach
  void begin() {
    log = new HistoryLog(directory.resolve("history.jsonl"));
  }

  @AfterEach
  void end() {
    log.close();
  }

  private ScheduledDelivery next(Start start, Repeat repeat) {
    OutgoingDelivery delivery =
        new OutgoingDelivery(
            "github",
            "acme",
            "ping",
            Integer.toString(made.getAndIncrement()),
            "1",
            "application/json",
            new byte[] {1});
    Request request = delivery.request("secret");
    return new ScheduledDelivery(
        DeliverySpec.of(delivery, Expectation.ROW),
        request,
        start,
        Duration.ZERO,
        request,
        repeat,
        Duration.ofMillis(20));
  }

  private Traffic traffic(int deliveries, double perSecond, Repeat repeat, URI... gateways) {
    return new Traffic(
        new Sender(List.of(gateways), log, RESPONSE_TIMEOUT),
        () -> next(Start.NOW, repeat),
        deliveries,
        perSecond,
        AT_ONCE);
  }

  @Test
  void everyDeliveryIsSentOnceOrTwiceAndItsAttemptsAreNumbered() throws Exception {
    try (FakeGateway firstGateway = new FakeGateway(request -> 202);
        FakeGateway secondGateway = new FakeGateway(request -> 202)) {
      for (Repeat repeat : Repeat.values()) {
        try (Traffic traffic = traffic(50, 0, repeat, firstGateway.uri(), secondGateway.uri())) {
          traffic.start();
          assertThat(traffic.awaitResponses(TIMEOUT)).isZero();
          assertThat(traffic.finished()).isEqualTo(50);
        }
      }
      assertThat(firstGateway.requests()).isPositive();
      assertThat(secondGateway.requests()).isPositive();
    }
    SenderHistory history = log.history();
    assertThat(history.acknowledged()).hasSize(50 * Repeat.values().length);
    assertThat(history.redelivered()).isEqualTo(50 * (Repeat.values().length - 1));
    for (String identity : history.sent()) {
      List<Attempt> attempts = history.attempts(identity);
      assertThat(attempts)
          .extracting(Attempt::number)
          .containsExactlyInAnyOrderElementsOf(
              IntStream.rangeClosed(1, attempts.size()).boxed().toList());
    }
  }

  @Test
  void retriesTransientFailuresButNotRejections() throws Exception {
    int[] faults = {503, 408, 429, 0, 401};
    Set<String> asked = ConcurrentHashMap.newKeySet();
    Answers faulty =
        request -> {
          String id = request.getRequestHeaders().getFirst("X-github-delivery");
          return asked.add(id) ? faults[Integer.parseInt(id) % faults.length] : 202;
        };
    try (FakeGateway gateway = new FakeGateway(faulty);
        Traffic traffic = traffic(50, 0, Repeat.NEVER, gateway.uri())) {
      traffic.start();
      assertThat(traffic.awaitResponses(TIMEOUT)).isZero();
    }
    SenderHistory history = log.history();
    assertThat(history.acknowledged()).hasSize(40);
    assertThat(history.attempts()).hasSize(90);
    assertThat(history.attempts())
        .filteredOn(attempt -> attempt.status() == 503 || attempt.status() == 0)
        .hasSize(20)
        .allSatisfy(attempt -> assertThat(attempt.outcome()).isEqualTo(AttemptOutcome.UNKNOWN));
    assertThat(history.attempts())
        .filteredOn(attempt -> attempt.outcome() == AttemptOutcome.FAIL)
        .hasSize(30);
  }

  @Test
  void deferredDeliveriesAreSentAtTheEnd() throws Exception {
    try (FakeGateway gateway = new FakeGateway(request -> 202);
        Traffic traffic =
            new Traffic(
                new Sender(List.of(gateway.uri()), log, RESPONSE_TIMEOUT),
                () -> next(made.get() % 2 == 0 ? Start.AT_END : Start.NOW, Repeat.AT_END),
                60,
                0,
                AT_ONCE)) {
      traffic.start();
      await("the others").atMost(TIMEOUT).until(() -> traffic.finished() == 30);
      assertThat(gateway.requests()).isEqualTo(30);
      assertThat(traffic.awaitResponses(TIMEOUT)).isZero();
      assertThat(gateway.requests()).isEqualTo(120);
    }
  }

  @Test
  void afterStopNoDeliveryIsStarted() throws Exception {
    try (FakeGateway gateway = new FakeGateway(request -> 202);
        Traffic traffic = traffic(1_000_000, 50, Repeat.NEVER, gateway.uri())) {
      traffic.start();
      await("some requests").atMost(TIMEOUT).until(() -> gateway.requests() > 5);
      traffic.stop();
      assertThat(traffic.awaitResponses(TIMEOUT)).isZero();
      assertThat(gateway.requests()).isEqualTo(made.get()).isLessThan(10_000);
    }
  }

  @Test
  void abandonsDeliveriesAfterTheTimeout() throws Exception {
    try (FakeGateway gateway = new FakeGateway(request -> 503);
        Traffic traffic = traffic(AT_ONCE, 0, Repeat.NEVER, gateway.uri())) {
      traffic.start();
      await("second attempts").atMost(TIMEOUT).until(() -> gateway.requests() > AT_ONCE);
      assertThat(traffic.awaitResponses(Duration.ofMillis(1))).isEqualTo(AT_ONCE);
      assertThat(log.history().attempts()).hasSize(gateway.requests());
    }
    assertThat(log.history().acknowledged()).isEmpty();
  }

  @Test
  void aSilentGatewayDoesNotBlockTheOther() {
    try (SilentServer mute = new SilentServer("");
        FakeGateway good = new FakeGateway(request -> 202);
        Traffic traffic =
            new Traffic(
                new Sender(List.of(mute.uri(), good.uri()), log),
                () -> next(Start.NOW, Repeat.NEVER),
                1_000,
                100,
                1_000)) {
      traffic.start();
      await("deliveries at both")
          .atMost(TIMEOUT)
          .until(() -> mute.taken() > 100 && good.requests() > 100);
    }
  }

  @Test
  void aFailureOfTheSenderItselfIsNotTakenForAResponse() {
    try (FakeGateway gateway = new FakeGateway(request -> 202);
        Traffic traffic = traffic(5, 0, Repeat.NEVER, gateway.uri())) {
      log.close();
      traffic.start();
      assertThatThrownBy(() -> traffic.awaitResponses(TIMEOUT))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("the sender failed")
          .hasRootCauseInstanceOf(IOException.class);
    }
  }
}
