package dev.hookline.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the commands of docs/read/materialized-views.md and compares their output with the page. */
class MaterializedViewsDocIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String PAGE = Page.read("read/materialized-views.md");

  /** A block of commands, and the block of output after it where there is one. */
  private static final Pattern STEP =
      Pattern.compile("```sh\\n(.*?)```\\n(?:```text\\n(.*?)```)?", Pattern.DOTALL);

  private static final Pattern COMMAND = Pattern.compile("sql \"([^\"]*)\"");

  /** The settings that the page's curl sends. */
  private static final Pattern SETTINGS = Pattern.compile("\\$CLICKHOUSE/(\\?[^\"]+)\"");

  private final HttpClient http =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

  @AfterEach
  void drop() throws Exception {
    assertThat(execute("DROP DATABASE IF EXISTS try_views")).isEmpty();
  }

  @Test
  void everyDocumentedCommandPrintsTheDocumentedOutput() throws Exception {
    Matcher step = STEP.matcher(PAGE);
    List<String> expected = new ArrayList<>();
    List<String> actual = new ArrayList<>();
    while (step.find()) {
      StringBuilder output = new StringBuilder();
      Matcher command = COMMAND.matcher(step.group(1));
      while (command.find()) {
        output.append(execute(command.group(1)));
      }
      actual.add(output.toString());
      expected.add(step.group(2) == null ? "" : step.group(2));
    }
    assertThat(actual).hasSizeGreaterThan(8).isEqualTo(expected);
    assertThat(expected)
        .as("the double counting that the page describes")
        .contains("table\t2\nview\t4\n");
  }

  /** Sends the statement as the page's curl does. */
  private String execute(String sql) throws IOException, InterruptedException {
    Matcher settings = SETTINGS.matcher(PAGE);
    assertThat(settings.find()).isTrue();
    EmbeddedClickHouse server = STACK.clickHouse();
    String login = EmbeddedClickHouse.WRITER + ":" + server.writerPassword();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.httpUrl() + "/" + settings.group(1)))
            .header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
            .timeout(Duration.ofSeconds(30))
            .POST(HttpRequest.BodyPublishers.ofString(sql))
            .build();
    return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
