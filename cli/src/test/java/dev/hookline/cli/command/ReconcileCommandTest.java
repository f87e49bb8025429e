package dev.hookline.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.installation.Installations;
import dev.hookline.clients.Sleeper;
import dev.hookline.importer.standin.ApiStandIn;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ReconcileCommandTest {
  @AutoClose private final ApiStandIn api = new ApiStandIn(Instant.now());

  @Test
  void aPeriodicRunOutlivesOutagesOfGitHubAndOfClickHouse(@TempDir Path home) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    Map<String, String> environment =
        Map.of(
            "HOOKLINE_GITHUB_URL",
            api.url().toString(),
            "HOOKLINE_GITHUB_TOKEN",
            ApiStandIn.TOKEN,
            "HOOKLINE_CLICKHOUSE",
            "http://127.0.0.1:1");
    Path root = Path.of(System.getProperty("hookline.root"));
    ReconcileCommand command =
        new ReconcileCommand(
            new CliContext(environment, root, home, home, stream, stream), new TwoRuns());
    new CommandLine(command)
        .parseArgs("github", "--org=acme", "--every=10", "--installation=" + Installations.FILE);
    api.fault = request -> request.status(502) != null;

    assertThatThrownBy(command::call).isInstanceOf(InterruptedException.class);

    assertThat(output.toString(UTF_8).lines().filter(line -> line.endsWith("next run in 10 min")))
        .satisfiesExactly(
            first -> assertThat(first).contains("answered 502"),
            second -> assertThat(second).contains("ClickHouse"));
  }

  /** Ends GitHub's outage after the first run, and the command after the second. */
  private final class TwoRuns implements Sleeper {
    private int runs;

    @Override
    public long nanoTime() {
      return api.nanoTime();
    }

    @Override
    public void sleep(Duration length) throws InterruptedException {
      if (length.toMinutes() == 10) {
        api.fault = request -> false;
        if (++runs == 2) {
          throw new InterruptedException();
        }
      }
      api.sleep(length);
    }
  }
}
