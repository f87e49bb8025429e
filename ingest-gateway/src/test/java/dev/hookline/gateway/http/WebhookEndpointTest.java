package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.provider.HubSignature;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All connections share the selectors, so no delivery may hold up their threads. */
class WebhookEndpointTest implements EventPublisher {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final AtomicInteger quick = new AtomicInteger();
  private final CompletableFuture<Void> held = new CompletableFuture<>();
  private final CompletableFuture<PublishOutcome> released = new CompletableFuture<>();
  private final GatewayServer server =
      new GatewayServer(
          Configs.inMemory("127.0.0.1:1"),
          new ClaimService(
              new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT), Optional::empty),
          this,
          Clock.systemUTC(),
          new GatewayMetrics());
  private final int port = server.start();

  /** The event type says what is slow: the thread that has parsed the body, or the partition. */
  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    if (record.eventType().equals("quick")) {
      quick.incrementAndGet();
      return CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, 1));
    }
    held.complete(null);
    if (record.eventType().equals("slow_thread")) {
      released.join();
    }
    return released;
  }

  @Override
  public void close(Duration timeout) {
    // nothing is open
  }

  @AfterEach
  void stop() {
    released.complete(new PublishOutcome.Confirmed(0, 2));
    server.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBodyThatIsOrMayBeLargeDelaysNoOtherDelivery(boolean isChunked) {
    ProviderClient sender = new ProviderClient(port);

    assertOthersPass(
        isChunked
            ? sender.github("slow_thread", "{}").chunked()
            : sender.github("slow_thread", "{}" + " ".repeat(100_000)));
  }

  @Test
  void aSlowPartitionDelaysNoOtherDelivery() {
    assertOthersPass(new ProviderClient(port).github("slow_partition", "{}"));
  }

  /** The client pipelines until the gateway, whose responses fill the socket, stops reading. */
  @Test
  void aClientThatDoesNotReadItsResponsesDelaysNoOtherDelivery() throws IOException {
    String request =
        """
        POST /webhooks/github/acme HTTP/1.1
        Host: localhost
        Content-Type: application/json
        Content-Length: 2
        X-GitHub-Event: quick
        X-GitHub-Delivery: %s
        X-Hub-Signature-256: %s

        {}\
        """
            .formatted("a".repeat(255), HubSignature.sign("{}".getBytes(UTF_8), Configs.SECRET));
    ByteBuffer requests = UTF_8.encode(request.replace("\n", "\r\n").repeat(100));

    try (SocketChannel client = SocketChannel.open()) {
      client.setOption(StandardSocketOptions.SO_RCVBUF, 1024);
      client.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      client.configureBlocking(false);
      await("a response that cannot be written")
          .atMost(LONG)
          .pollInterval(Duration.ofMillis(10))
          .during(Duration.ofMillis(300))
          .until(
              () -> {
                client.write(requests);
                while (!requests.hasRemaining()) {
                  client.write(requests.rewind());
                }
                return quick.getAndSet(0) == 0 && server.inFlight() == 1;
              });

      assertOthersPass();
    }
  }

  @Test
  void anotherMethodIsToldToPostAndCannotPassForAProbe() throws Exception {
    HttpRequest.Builder put =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + port + "/webhooks/custom-stripe/shop"))
            .PUT(HttpRequest.BodyPublishers.noBody());

    try (HttpClient http = HttpClient.newHttpClient()) {
      var plain = http.send(put.build(), BodyHandlers.discarding());
      put.header("X-HTTP-Method-Override", "GET");
      int overridden = http.send(put.build(), BodyHandlers.discarding()).statusCode();

      assertThat(plain.headers().firstValue("Allow").orElseThrow() + " " + overridden)
          .contains("POST")
          .endsWith("405");
    }
  }

  private void assertOthersPass(ProviderClient.Request slow) {
    CompletableFuture<ProviderClient.Response> response = slow.sendAsync();
    assertThat(held).succeedsWithin(LONG);
    assertOthersPass();
    assertThat(response).isNotDone();
  }

  private void assertOthersPass() {
    // New connections go to the selectors in turn.
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      assertThat(new ProviderClient(port).github("quick", "{}").send().status()).isEqualTo(202);
    }
  }
}
