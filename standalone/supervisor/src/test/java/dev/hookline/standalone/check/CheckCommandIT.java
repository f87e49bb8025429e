package dev.hookline.standalone.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.cli.CommandRun;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code hookline check} on the folders in this package's resources. Their payloads are
 * invented.
 */
class CheckCommandIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Path FOLDERS =
      Checkout.root().resolve("standalone/supervisor/src/test/resources/check");

  @TempDir private Path home;

  @Test
  void theTestsOfAFolderPassInTheEmbeddedEngine() {
    CommandRun run = check(Map.of(), FOLDERS.resolve("passing").toString());

    assertThat(run.out())
        .as(run.err())
        .contains("0 errors in the files", "ok      tests/rollup.yaml", " 0 failed");
    assertThat(run.exitCode()).isZero();
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void theShippedExamplePasses() {
    assertThat(onServer(Checkout.root().resolve("conf/example")).out())
        .contains("0 errors in the files, 1 test passed, 0 failed");
  }

  @Test
  void aServerShowsEachFailureAndKeepsNoDatabase() {
    EmbeddedClickHouse server = SERVERS.clickHouse();
    CommandRun run = onServer(FOLDERS.resolve("failing"));

    assertThat(run.out())
        .as(run.err())
        .contains(
            "error: " + FOLDERS.resolve("failing/tables/broken.sql"),
            "error: broken.sql:5: ",
            "ok      tests/derived.yaml",
            """
            FAILED  tests/conflict.yaml
              missing:    ["second"]
              unexpected: ["first"]
              the job rejected""",
            "FAILED  tests/order.yaml\n  the query returns the rows in another order",
            "FAILED  tests/refused.yaml\n  events[0] is not stored by the gateway: ",
            "READONLY",
            "2 errors in the files, 1 test passed, 4 failed")
        .doesNotContain(ClickHouseClient.SCRATCH_PREFIX);
    assertThat(run.exitCode()).isOne();
    assertThat(
            new ClickHouseClient(
                    URI.create(server.httpUrl()), server.user(), server.password(), "system")
                .strings(Sql.of("SELECT name FROM databases")))
        .noneMatch(name -> name.startsWith(ClickHouseClient.SCRATCH_PREFIX));
  }

  @Test
  void everyInvalidFileIsNamedBeforeADatabaseIsNeeded() throws IOException {
    write("job.yaml", "windos: {}");
    write("sources/billing.yaml", "id: id");
    write("tables/orders.yaml", "source: github\ncolums: {}");
    write("rules/late.sql", "SELECT 1");
    write(
        "tests/a.yaml", "{events: [{source: github, bdy: 1, file: x}], query: SELECT 1, rows: []}");
    write("tests/b.yaml", "{events: [], query: SELECT 1, rows: [1]}");
    write("tests/c.YML", "\uFEFFevents: []\r\nquery: SELECT 1\r\n");

    CommandRun run = check(Map.of(), "--clickhouse", "http://127.0.0.1:1");

    assertThat(run.out())
        .as(run.err())
        .contains("windos", "billing.yaml", "colums", "late.sql", "7 errors in the files")
        .containsPattern("a.yaml.*events\\[0].bdy.* is unknown")
        .containsPattern("b.yaml.*rows\\[0].* has the wrong form")
        .containsPattern("c.YML.*needs 'rows'");
    assertThat(run.exitCode()).isOne();
  }

  @Test
  void aSignalLeavesNoProcessAndNoDirectory() throws Exception {
    Path temporary = Files.createDirectory(home.resolve("tmp"));
    Path output = home.resolve("output");
    write(
        "tests/b.yaml",
        "{events: [], query: 'SELECT sum(sleepEachRow(1)) FROM numbers(50) SETTINGS max_block_size = 1', rows: []}");
    write("tests/a.yaml", "{events: [], query: SELECT 1, rows: [[1]]}");
    List<String> command =
        new ArrayList<>(CommandRun.commandLine("check", home.resolve("conf").toString()));
    command.add(1, "-Djava.io.tmpdir=" + temporary);
    Process check =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> assertThat(output).content().contains("ok "));
      List<ProcessHandle> engines = check.descendants().toList();

      check.destroy();

      assertThat(check.waitFor(Duration.ofSeconds(30))).isTrue();
      assertThat(engines).isNotEmpty().noneMatch(ProcessHandle::isAlive);
      assertThat(temporary).isEmptyDirectory();
    } finally {
      check.destroyForcibly();
    }
  }

  private CommandRun onServer(Path folder) {
    EmbeddedClickHouse server = SERVERS.clickHouse();
    return check(
        Map.of("HOOKLINE_CHECK_USER", server.user(), "HOOKLINE_CHECK_PASSWORD", server.password()),
        folder.toString(),
        "--clickhouse",
        server.httpUrl());
  }

  private CommandRun check(Map<String, String> environment, String... arguments) {
    String[] all = Stream.concat(Stream.of("check"), Stream.of(arguments)).toArray(String[]::new);
    return CommandRun.run(home, Checkout.dist(), environment, all);
  }

  private void write(String name, String text) throws IOException {
    Path file = home.resolve("conf").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
