package dev.hookline.cli.installation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.cli.installation.HealthChecks.Server;
import dev.hookline.cli.installation.HealthChecks.State;
import dev.hookline.clients.HooklineException;
import dev.hookline.testsupport.junit.CannedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HealthChecksTest {

  private static State state(Server server, Installation target) {
    return server.check(target).state();
  }

  @Test
  void aServerIsUpWhenItSaysSo() throws Exception {
    try (CannedServer good = new CannedServer().answer("/ping", "Ok.").answer("/overview", "{}");
        CannedServer bad = new CannedServer()) {
      Installation target =
          Installations.of(
              Map.of(
                  "HOOKLINE_CLICKHOUSE", good.base().toString(),
                  "HOOKLINE_FLINK", good.base().toString(),
                  "HOOKLINE_ADMIN", bad.base().toString(),
                  "HOOKLINE_GATEWAY", bad.base().toString()));
      assertThat(state(Server.CLICKHOUSE, target)).isEqualTo(State.UP);
      assertThat(state(Server.FLINK, target)).isEqualTo(State.UP);
      assertThat(state(Server.ADMIN, target)).as("404 of /readyz").isEqualTo(State.NOT_READY);
      assertThat(state(Server.GATEWAY, target)).as("any answer").isEqualTo(State.UP);
    }
  }

  @Test
  void aServerThatIsDownIsWaitedForUpToTheLimitAndThenNamed() {
    assertThat(state(Server.CLICKHOUSE, Installations.of(Map.of()))).isEqualTo(State.DOWN);
    assertThatThrownBy(() -> awaitClickHouse("http://127.0.0.1:1", Duration.ofMillis(100)))
        .isInstanceOf(HooklineException.class)
        .hasMessageContainingAll("clickhouse at http://127.0.0.1:1", "ConnectException", "--wait");
  }

  /** What an operator would look for in vain on a server that is up. */
  @Test
  void aServerThatRefusesTlsAndOneThatCannotServeAreToldApart() throws Exception {
    try (CannedServer plain = new CannedServer();
        ServerSocket noTls = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread answers = new Thread(() -> answerInPlainText(noTls), "a server without TLS");
      answers.setDaemon(true); // ends with the socket
      answers.start();
      assertThatThrownBy(
              () ->
                  awaitClickHouse(
                      "https://127.0.0.1:" + noTls.getLocalPort(), Duration.ofMillis(100)))
          .hasMessageContaining("SSL");
      assertThatThrownBy(() -> awaitClickHouse(plain.base().toString(), Duration.ofMillis(100)))
          .hasMessageContaining("(status 404 {\"errors\":[\"not found\"]})");
    }
  }

  private static void answerInPlainText(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
        client.shutdownOutput();
        client.getInputStream().readAllBytes();
      } catch (IOException closed) {
        // by the client, which has seen enough, or by the test
      }
    }
  }

  private static void awaitClickHouse(String address, Duration bound) {
    HealthChecks.await(
        Installations.of(Map.of("HOOKLINE_CLICKHOUSE", address)),
        Server.CLICKHOUSE,
        bound,
        step -> {});
  }

  @Test
  void aServerThatIsUpIsNotWaitedFor() throws Exception {
    try (CannedServer server = new CannedServer().answer("/ping", "Ok.")) {
      awaitClickHouse(server.base().toString(), Duration.ZERO);
    }
  }
}
