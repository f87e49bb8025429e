package dev.hookline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.testsupport.docs.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Tests that text from a payload cannot inject terminal control sequences. All commands print
 * through {@link Terminal}.
 */
class TerminalTest {
  private static final String HOSTILE = "a\u001b[2J\u0007\b\u009b\u202e\u2066é😀";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void textIsEscaped() {
    terminal(false).print(HOSTILE + "\r\n\tb");
    terminal(false).log(HOSTILE);
    String escaped = "a\\u001b[2J\\u0007\\u0008\\u009b\\u202e\\u2066é😀";
    assertThat(out.toString(UTF_8)).isEqualTo(escaped + "\\u000d\n\tb\n");
    assertThat(err.toString(UTF_8)).isEqualTo("hookline: " + escaped + "\n");
  }

  @Test
  void jsonIsEscapedAndKeepsItsValue() throws IOException {
    JsonNode result = new ObjectMapper().createObjectNode().put("title", "\\\u009b" + HOSTILE);
    terminal(true).result(result);
    assertThat(out.toString(UTF_8).strip()).doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
    assertThat(new ObjectMapper().readTree(out.toByteArray())).isEqualTo(result);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cli/src/main/resources/log4j2.properties",
        "console/src/main/resources/log4j2.xml",
        "ingest-gateway/src/main/resources/log4j2.xml",
        "worker/src/main/resources/worker-log4j2.xml",
        "deploy/docker/log4j2.properties"
      })
  @Tag("bulk")
  void logsReplaceThemInMessagesAndExceptions(String file) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=UTF-8",
                "-Dlog4j2.configurationFile=" + Checkout.root().resolve(file),
                "-cp",
                System.getProperty("java.class.path"),
                LogOnce.class.getName())
            .redirectErrorStream(true)
            .start();
    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .contains("message a?[2J?????", "IOException: a?[2J?????", "\n\tat ");
  }

  @Test
  void onAnInteractiveTerminalALongStepUpdatesOneLineThatOtherOutputReplaces() {
    PrintStream screen = new PrintStream(err, true, UTF_8);
    Terminal terminal = new Terminal(screen, screen, false, 80, true);

    try (Progress progress = terminal.progress("recover")) {
      progress.withPrefix("audit: ").accept("read\n" + HOSTILE, 1, 4);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> err.toString(UTF_8).contains("recover: [#####...............] audit: read"));
      terminal.print("a result");
    }

    String lastVersions = err.toString(UTF_8).replaceAll("[^\n]*\r\033\\[K", "");
    assertThat(lastVersions).isEqualTo("a result\n");
    assertThat(err.toString(UTF_8)).doesNotContain("\033[2J");
  }

  private Terminal terminal(boolean json) {
    return new Terminal(
        new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), json, 0);
  }

  /**
   * Logs one hostile message. It runs in its own JVM, because Log4j is configured only once per
   * JVM.
   */
  static final class LogOnce {
    private LogOnce() {}

    public static void main(String[] arguments) {
      LoggerFactory.getLogger(LogOnce.class).error("message {}", HOSTILE, new IOException(HOSTILE));
    }
  }
}
