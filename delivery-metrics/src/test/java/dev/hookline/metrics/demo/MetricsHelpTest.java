package dev.hookline.metrics.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsHelpTest {

  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(strings = {"panel", "explain", "catalog"})
  void aCommandOfTheMetricsHasHelp(String command) {
    CommandRun run = CommandRun.of(home, command, "--help");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("Usage: hookline " + command);
  }

  @Test
  void aMistypedCommandOfTheMetricsGetsASuggestion() {
    assertThat(CommandRun.of(home, "help", "fndings").err()).contains("did you mean findings?");
  }

  @Test
  void theDemoTakesAClone() {
    assertThat(CommandRun.of(home, "demo", "--help").out())
        .contains("Start everything", "--git=DIR", "--branch=NAME", "--url=URL");
    assertThat(CommandRun.of(home, "completion").out()).contains("--git");
    assertThat(CommandRun.of(home, "demo", "--git=.", "--json").err())
        .contains("--git prints only text");
  }
}
