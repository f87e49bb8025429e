package dev.hookline.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Migrates through a proxy that stops passing statements, as if the process had been killed. */
final class StatementProxy {

  private StatementProxy() {}

  /**
   * Returns false if the migration has completed.
   *
   * @param isLast whether a statement is the last one that reaches the server
   */
  static boolean isKilled(
      ClickHouseClient server, String database, List<Schema> schemas, Predicate<Sql> isLast)
      throws IOException {
    AtomicBoolean killed = new AtomicBoolean();
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          try (exchange) {
            Sql statement = statement(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            if (!killed.get()) {
              byte[] result = server.text(statement, "JSONEachRow").getBytes(UTF_8);
              killed.set(isLast.test(statement));
              exchange.sendResponseHeaders(200, 0);
              exchange.getResponseBody().write(result);
            }
          }
        });
    proxy.start();
    try {
      URI url = URI.create("http://127.0.0.1:" + proxy.getAddress().getPort());
      new Migrator(MigrationSettings.of(url, "u", "p", "p").withDatabase(database), schemas)
          .migrate();
      return false;
    } catch (MigrationException e) {
      assertThat(killed).as(e.getMessage()).isTrue();
      return true;
    } finally {
      proxy.stop(0);
    }
  }

  /** The body is a form, or else a statement without values. */
  private static Sql statement(String body) {
    Map<String, String> fields = new HashMap<>(Map.of("query", body));
    Pattern.compile("(?s)name=\"(?:param_)?(\\w+)\".*?\r\n\r\n(.*?)\r\n--")
        .matcher(body)
        .results()
        .forEach(field -> fields.put(field.group(1), field.group(2)));
    String text = fields.remove("query");
    return new Sql(text, fields);
  }
}
