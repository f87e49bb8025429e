package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.Topics;
import dev.hookline.gateway.Gateway;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.testing.Admin;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.gateway.testing.ProviderClient.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests both sides of the limits on depth, size, rate and time. */
class InputLimitsIT extends RunningGateway {

  private static final int MIB = 1024 * 1024;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** The error for the gateway's own timeout. An idle connection gives a different one. */
  private static final Pattern BODY_TIMEOUT_ERROR =
      Pattern.compile("the body was not received within ([0-9]+) ms");

  @Test
  void acceptsADepthOf512AndRejects513() {
    String deep = "{\"a\":" + "[".repeat(511) + "]".repeat(511) + "}";
    String tooDeep = "{\"a\":" + "[".repeat(512) + "]".repeat(512) + "}";
    assertThat(sender.github("push", deep).send().status()).isEqualTo(202);
    assertProblem(sender.github("push", tooDeep).send(), 400, "512");
  }

  @Test
  void acceptsExactly25MiB() {
    byte[] body = filled("{\"a\":\"", 25 * MIB - 8, "\"}");
    assertThat(body).hasSize(Topics.MAX_BODY_BYTES);
    Response response = sender.github("push", body).chunked().send();
    assertThat(response.status()).isEqualTo(202);
    assertThat(topic.records(response.identity()))
        .singleElement()
        .satisfies(
            r -> {
              assertThat(Arrays.equals(r.body(), body)).isTrue();
            });
  }

  @Test
  void refusesInvalidUtf8ThatWouldBeTooLargeToStore() {
    // The parser accepts C0 80, an overlong NUL. Each of its bytes is stored as three.
    IntFunction<byte[]> body =
        size -> ("{\"a\":\"" + "\u00C0\u0080".repeat(size / 2) + "\"}").getBytes(ISO_8859_1);
    assertThat(sender.github("push", body.apply(9 * MIB)).send().status()).isEqualTo(202);
    assertProblem(sender.github("push", body.apply(10 * MIB)).send(), 413, "send valid UTF-8");
  }

  /** Without a declared length, the buffer grows in steps and ends larger than the body. */
  @Test
  void acceptsAChunkedBodyOfAnySizeAndReleasesItsMemory() {
    for (int size : new int[] {1, 5_000, 70_000, 1_000_000}) {
      Response response = sender.github("push", "{}" + " ".repeat(size)).chunked().send();

      assertThat(response.status()).as(response.detail()).isEqualTo(202);
    }
    Admin admin = new Admin(gateway.adminPort());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> admin.metric("hookline_gateway_in_flight_bytes", "") == 0);
  }

  @Test
  void rejects26MiBDeclaredAndChunkedWith413() {
    byte[] body = filled("{\"a\":\"", 26 * MIB, "\"}");
    assertProblem(responseTo(sender.github("push", body)), 413, "25 MiB");
    assertProblem(responseTo(sender.github("push", body).chunked()), 413, "25 MiB");
  }

  /**
   * Retries until it gets a response. The gateway discards a rejected body only briefly, and this
   * client reads no response before it has sent the whole body.
   */
  private static Response responseTo(ProviderClient.Request request) {
    return await("a response to a body that is too large")
        .atMost(TIMEOUT)
        .ignoreExceptionsMatching(e -> e.getCause() instanceof IOException)
        .until(request::send, response -> true);
  }

  @Test
  void limitsAnOrganisationsRateOnlyAfterItsSignature() {
    for (int i = 0; i < 5; i++) {
      assertThat(
              sender
                  .github("push", BODY)
                  .to("/webhooks/github/slow")
                  .header("X-Hub-Signature-256", "sha256=" + "0".repeat(64))
                  .send()
                  .status())
          .isEqualTo(401);
    }
    ProviderClient.Request request = sender.github("push", BODY).to("/webhooks/github/slow");
    assertThat(request.send().status()).isEqualTo(202);
    assertThat(request.send().status()).isEqualTo(200);
    Response third = request.send();
    assertProblem(third, 429, "'slow'");
    assertThat(Integer.parseInt(third.retryAfter())).isBetween(1, 101);
  }

  @Test
  void returns408ForASlowBodyWithinTheRequestTimeout() throws Exception {
    GatewayConfig config =
        Configs.withRequestTimeout(Configs.inMemory(STACK.kafka().bootstrapServers()), "4s");
    try (Gateway impatient = Gateway.start(() -> config, Clock.systemUTC());
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), impatient.port())) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      long startNanos = System.nanoTime();
      socket.getOutputStream().write(raw(head("Content-Length: 1000") + "{"));
      String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .as("2 s, plus a margin for a busy machine")
          .isLessThan(TIMEOUT);
      assertThat(response).startsWith("HTTP/1.1 408").contains("urn:hookline:problem:slow-body");
      Matcher waited = BODY_TIMEOUT_ERROR.matcher(response);
      assertThat(waited.find()).as("the gateway's own timeout expired: %s", response).isTrue();
      assertThat(Integer.parseInt(waited.group(1)))
          .as("ms; the request timeout is 4 s, of which 2 s are reserved for Kafka")
          .isBetween(1, 2000);
    }
  }

  @Test
  void reservesNoMemoryForAContentLengthAlone() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port())) {
      socket.getOutputStream().write(raw(head("Content-Length: " + 25 * MIB) + "{"));
      Admin admin = new Admin(gateway.adminPort());
      await("the request is being read")
          .atMost(TIMEOUT)
          .until(() -> admin.metric("hookline_gateway_in_flight_requests", "") >= 1);
      assertThat(admin.metric("hookline_gateway_in_flight_bytes", "")).isLessThan(MIB);
    }
  }

  @Test
  void rejectsAnOversizedContentLengthBeforeTheBodyIsSent() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port())) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket
          .getOutputStream()
          .write(raw(head("Content-Length: " + 26 * MIB, "Expect: 100-continue")));
      byte[] start = socket.getInputStream().readNBytes(12);
      assertThat(new String(start, UTF_8)).isEqualTo("HTTP/1.1 413");
    }
  }

  private static String head(String... headers) {
    return "POST /webhooks/github/acme HTTP/1.1\r\nHost: x\r\nX-Hub-Signature-256: sha256="
        + "0".repeat(64)
        + "\r\n"
        + String.join("\r\n", headers)
        + "\r\n\r\n";
  }

  private static byte[] filled(String start, int count, String end) {
    byte[] body = new byte[start.length() + count + end.length()];
    Arrays.fill(body, (byte) 'x');
    System.arraycopy(raw(start), 0, body, 0, start.length());
    System.arraycopy(raw(end), 0, body, body.length - end.length(), end.length());
    return body;
  }
}
