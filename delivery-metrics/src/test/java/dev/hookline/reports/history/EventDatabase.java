package dev.hookline.reports.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactStore;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A migrated test database into which events are inserted directly, without the Flink job. */
public final class EventDatabase {

  private final HttpClient http = HttpClient.newHttpClient();
  private final EmbeddedClickHouse server;
  private final String name;

  /** Starts with an empty database. */
  public EventDatabase(EmbeddedClickHouse server) {
    this.server = server;
    this.name = MigratedDatabase.empty(server).name();
  }

  /** Inserts events and their objects, as one block for each table. */
  public void insert(List<NormalizedEvent> events) {
    EventLoader rows =
        new EventLoader(
            new ClickHouseClient(
                URI.create(server.httpUrl()),
                EmbeddedClickHouse.WRITER,
                server.writerPassword(),
                name));
    events.forEach(rows::add);
    rows.flush();
  }

  /** Inserts rows of JSON into a table, as one block. */
  public void insert(String table, List<String> rows) {
    ask("INSERT INTO " + table + " FORMAT JSONEachRow", String.join("\n", rows));
  }

  /** Computes the facts, as the worker does. */
  public void updateFacts() {
    FactStore.updateAll(
        new ClickHouseClient(
            URI.create(server.httpUrl()),
            EmbeddedClickHouse.WRITER,
            server.writerPassword(),
            name));
  }

  /** Runs a statement and returns its rows, with spaces between the columns and "-" for NULL. */
  public List<String> run(String sql) {
    return ask(sql, "").lines().map(line -> line.replace('\t', ' ')).toList();
  }

  /** Runs a query as the analyst, who can only read, and returns the columns of its rows. */
  public List<List<String>> read(String sql, Map<String, String> parameters) {
    StringBuilder bound = new StringBuilder();
    parameters.forEach(
        (parameter, value) ->
            bound
                .append("&param_")
                .append(parameter)
                .append('=')
                .append(URLEncoder.encode(value, UTF_8)));
    return ask(EmbeddedClickHouse.ANALYST, server.analystPassword(), bound.toString(), sql)
        .lines()
        .map(line -> List.of(line.split("\t", -1)))
        .toList();
  }

  private String ask(String sql, String data) {
    return ask(
        EmbeddedClickHouse.WRITER,
        server.writerPassword(),
        "&query=" + URLEncoder.encode(sql, UTF_8),
        data);
  }

  private String ask(String user, String password, String parameters, String body) {
    URI address =
        URI.create(
            server.httpUrl() + "/?format_tsv_null_representation=-&database=" + name + parameters);
    HttpRequest request =
        HttpRequest.newBuilder(address)
            .header("X-ClickHouse-User", user)
            .header("X-ClickHouse-Key", password)
            .timeout(Duration.ofMinutes(2))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      return answer.body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
