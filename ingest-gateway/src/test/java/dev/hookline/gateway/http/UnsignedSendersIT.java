package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Secret;
import dev.hookline.config.Size;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.WebhookSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Senders without a secret cannot take what a valid delivery needs. */
class UnsignedSendersIT {

  private static final int MIB = 1024 * 1024;
  private static final int MAX_REQUESTS = 50;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String START = "POST /webhooks/github/acme HTTP/1.1\r\nHost: x\r\n";
  private static final String WRONGLY_SIGNED =
      START + "X-Hub-Signature-256: sha256=" + "0".repeat(64) + "\r\n";

  private final GatewayMetrics metrics = new GatewayMetrics();
  private final GatewayServer server =
      new GatewayServer(
          config(),
          new ClaimService(
              new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT), Optional::empty),
          new ConfirmingPublisher(),
          Clock.systemUTC(),
          metrics);
  private final int port = server.start();
  private final ProviderClient sender = new ProviderClient(port);
  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  /** Each body is one byte over a buffer's size, so that 64 MiB ask for all 128 MiB. */
  @Test
  void unfinishedBodiesOf64MiBLeaveMemoryForValidDeliveries() throws IOException {
    for (int i = 0; i < 41; i++) {
      int bytes = ((2 * MIB) >> Math.max(0, i - 30)) + 1;
      String framing =
          i % 2 == 0
              ? "Content-Length: " + 25 * MIB + "\r\n\r\n"
              : "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(25 * MIB) + "\r\n";
      connect(WRONGLY_SIGNED + framing + " ".repeat(bytes));
    }
    await().atMost(TIMEOUT).until(() -> metric("in_flight_bytes", "") > 64 * MIB && busy() > 0);

    for (int bytes : new int[] {9_000, MIB, 10 * MIB}) {
      assertThat(sender.github("push", body(bytes)).send().status()).isEqualTo(202);
    }

    for (Socket socket : sockets) {
      socket.close();
    }
    await()
        .atMost(TIMEOUT)
        .until(() -> metric("in_flight_bytes", "") == 0 && server.inFlight() == 0);
  }

  @Test
  void unfinishedSmallBodiesLeaveAPermitForAValidDelivery() throws IOException {
    for (int i = 0; i < 3 * MAX_REQUESTS; i++) {
      connect(WRONGLY_SIGNED + "Content-Length: 1000\r\n\r\n{");
    }
    await().atMost(TIMEOUT).until(() -> busy() >= 2 * MAX_REQUESTS);

    assertThat(sender.github("push", "{}").send().status()).isEqualTo(202);
  }

  @Test
  void unfinishedHeadersHoldALimitedNumberOfConnections() throws IOException {
    int surplus = 20;
    for (int i = 0; i < MAX_REQUESTS + GatewayServer.SPARE_CONNECTIONS + surplus; i++) {
      connect(START);
    }
    await().atMost(TIMEOUT).until(() -> metric("evicted_connections_total", "") >= surplus);

    assertThat(sender.github("push", "{}").send().status()).isEqualTo(202);
  }

  @Test
  void rejectsMoreThan100HeaderFields() throws IOException {
    String head = START + "Content-Length: 0\r\n" + "a:b\r\n".repeat(98);
    assertThat(response(head + "\r\n")).startsWith("HTTP/1.1 401");
    assertThat(response(head + "a:b\r\n\r\n")).startsWith("HTTP/1.1 431");
  }

  /** Otherwise a sender that never reads could fill the socket's buffer and block a thread. */
  @Test
  void aConnectionGetsOneResponseWithoutAValidSignature() throws IOException {
    for (String request :
        List.of(
            START + "Content-Length: 0\r\n\r\n",
            WRONGLY_SIGNED + "Content-Length: 2\r\n\r\n{}",
            "GET /elsewhere HTTP/1.1\r\nHost: x\r\n\r\n",
            START.replace("POST", "GET") + "\r\n")) {
      assertThat(response(request + request)).containsOnlyOnce("HTTP/1.1 40");
    }
  }

  @Test
  void aSourceWith250SecretsAcceptsTheLastAndLimitsBodiesToOneMiB() throws IOException {
    List<WebhookSecret> secrets =
        WebhookSecret.listOf(
            IntStream.range(0, 250).mapToObj(i -> new Secret("s" + i)).toArray(Secret[]::new));
    server
        .organisations()
        .replace(
            Map.of("acme", new OrganisationConfig(Map.of("github", secrets), Optional.empty())));

    ProviderClient.Request request = sender.github("push", "{}");
    assertThat(request.signed("X-Hub-Signature-256", new Secret("s249")).send().status())
        .isEqualTo(202);
    assertThat(
            response(
                WRONGLY_SIGNED
                    + "Expect: 100-continue\r\nContent-Length: "
                    + (MIB + 1)
                    + "\r\n\r\n"))
        .startsWith("HTTP/1.1 413")
        .contains("1048576 bytes", "fewer secrets");
  }

  private static String body(int bytes) {
    return "{}" + " ".repeat(bytes - 2);
  }

  private Socket connect(String text) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    sockets.add(socket);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    socket.getOutputStream().write(text.getBytes(US_ASCII));
    return socket;
  }

  private String response(String request) throws IOException {
    return new String(connect(request).getInputStream().readAllBytes(), US_ASCII);
  }

  private double busy() {
    return metric("responses_seconds_count", "outcome=\"busy\"");
  }

  private double metric(String name, String label) {
    return metrics
        .scrape()
        .lines()
        .filter(line -> line.startsWith("hookline_gateway_" + name) && line.contains(label))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private static GatewayConfig config() {
    GatewayConfig config = Configs.inMemory("unused:1");
    return new GatewayConfig(
        config.listen(),
        config.admin(),
        config.allowedHosts(),
        config.demo(),
        config.durability(),
        config.outbox(),
        config.kafka(),
        config.redis(),
        new GatewayConfig.Limits(Size.parse("128MiB"), MAX_REQUESTS, TIMEOUT),
        config.organisations());
  }

  private static final class ConfirmingPublisher implements EventPublisher {
    @Override
    public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
      return CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, 0));
    }

    @Override
    public void close(Duration timeout) {
      // nothing is open
    }
  }
}
