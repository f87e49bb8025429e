package dev.hookline.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.DirectoryLock;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChaosMainTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... arguments) {
    return ChaosMain.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(arguments);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --faults=kill-everything | unknown fault 'kill-everything'; use one of kill-gateway
          --schedules=0            | --schedules must be 1 to 10000; got 0
          --minutes=-1             | --minutes must be 1 to 10080; got -1
          --seed=x                 | --seed
          --faults=isolate-broker  | isolate-broker needs --hosts
          --hosts --faults=cut-kafka | cut-kafka does not run on hosts
          --nonsense               | --nonsense
          --mutants --schedules=2  | --mutants runs no schedule; remove --schedules
          --minutes=1 --mutants    | --mutants runs no schedule; remove --minutes
          """)
  void badArgumentsGetOneClearLine(String arguments, String message) {
    int code = run(arguments.split(" "));

    assertThat(code).isEqualTo(2);
    assertThat(err.toString()).startsWith("hookline: ").contains(message).hasLineCount(1);
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void theHelpNamesEveryKindOfFault() {
    assertThat(run("--help")).isZero();
    assertThat(out.toString()).contains("kill-before-commit");
  }

  @Test
  void rejectsASecondRunUntilTheFirstHasEnded(@TempDir Path home) throws Exception {
    Path directory = home.resolve("target/chaos");
    DirectoryLock first = ChaosMain.lock(directory);
    Path stack = Files.createDirectory(directory.resolve("stack-1"));
    assertThatThrownBy(() -> ChaosMain.lock(directory))
        .isInstanceOf(HooklineException.class)
        .hasMessageContainingAll("one chaos run at a time", directory.toString());
    assertThat(stack).exists();
    first.close();
    ChaosMain.lock(directory).close();
  }
}
