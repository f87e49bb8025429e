package dev.hookline.clients.clickhouse;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.hookline.clients.HooklineException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClickHouseClientTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          403 | Code: 516. DB::Exception: hookline_analyst: Authentication failed | false | authentication failed for user hookline_analyst
          404 | Code: 60. DB::Exception: Unknown table x. (UNKNOWN_TABLE)         | true  | Unknown table
          413 | <html>Request Entity Too Large</html>                             | false | HTTP 413
          504 | <html>Gateway Time-out</html>                                     | false | HTTP 504
          """)
  void aFailureOfAuthenticationOrOfAProxyIsNotARejectedStatement(
      int status, String body, boolean rejected, String message) throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(status, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    try {
      ClickHouseClient client =
          new ClickHouseClient(
              URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
              "hookline_analyst",
              "secret-word",
              "hookline");
      assertThatThrownBy(() -> client.run(Sql.of("SELECT 1"), "TSV"))
          .isInstanceOf(HooklineException.class)
          .hasMessageContaining(message)
          .hasMessageNotContaining("secret-word")
          .extracting(failure -> ((ClickHouseException) failure).isRejected())
          .isEqualTo(rejected);
    } finally {
      server.stop(0);
    }
  }
}
