package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.PublishTimeouts;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.ProviderClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Senders do not retry a 4xx, so a gateway that stops must never cause one. */
class GracefulShutdownTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final GatewayConfig config = Configs.inMemory("127.0.0.1:1");
  private final KafkaEventPublisher publisher =
      new KafkaEventPublisher(config.kafka(), PublishTimeouts.within(TIMEOUT));
  private final GatewayServer server =
      new GatewayServer(
          config,
          new ClaimService(
              new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT), Optional::empty),
          publisher,
          Clock.systemUTC(),
          new GatewayMetrics());
  private final int port = server.start();

  @AfterEach
  void stop() {
    server.close();
    publisher.close(Duration.ZERO);
  }

  @Test
  void aDeliveryOnAnOpenConnectionIsRejectedAfterTheDrain() {
    ProviderClient sender = new ProviderClient(port);
    assertThat(sender.github("push", "opens the connection").send().status()).isEqualTo(400);
    assertThat(server.drain(TIMEOUT)).isTrue();

    ProviderClient.Response late = sender.github("push", "{}").send();

    assertThat(late.status()).isEqualTo(503);
    assertThat(late.detail()).contains("stopping");
  }

  @Test
  void aRequestThatOutlastsTheDrainIsClosedWithoutAResponse() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      String head =
          "POST /webhooks/github/acme HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n"
              + "X-Hub-Signature-256: sha256="
              + "0".repeat(64)
              + "\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(US_ASCII));
      await("the request to be in flight").atMost(TIMEOUT).until(() -> server.inFlight() == 1);
      assertThat(server.drain(Duration.ZERO)).isFalse();

      server.close();

      assertThat(socket.getInputStream().readAllBytes()).asString(US_ASCII).isEmpty();
    }
  }
}
