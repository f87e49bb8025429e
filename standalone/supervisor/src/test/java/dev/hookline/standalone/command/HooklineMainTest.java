package dev.hookline.standalone.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;

class HooklineMainTest {

  @TempDir private Path home;

  @Test
  void anUnknownOptionIsOneLineAndExitCodeTwo() {
    CommandRun run = CommandRun.of(home, "status", "--jsn");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).startsWith("hookline: ").contains("--jsn").doesNotContain("\tat ");
  }

  @Test
  void withoutACommandPrintsTheUsage() {
    CommandRun run = CommandRun.of(home);
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err())
        .contains("up", "down", "status", "send", "query", "migrate", "logs", "Exit codes");
  }

  @Test
  void everyCommandIsInAGroupOnOneShortLineAndStartingComesFirst() {
    String help = CommandRun.of(home, "help").out();

    assertThat(help).contains("Start and stop:\n  demo  ");
    assertThat(
            CliPlugin.all().stream()
                .flatMap(plugin -> plugin.commands().values().stream())
                .flatMap(List::stream))
        .map(type -> type.getAnnotation(Command.class))
        .allSatisfy(
            command ->
                assertThat(help)
                    .contains("  %-10s  %s".formatted(command.name(), command.description()[0])));
    assertThat(help.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void helpIsAlsoACommand() {
    assertThat(CommandRun.of(home, "help", "connect", "stripe").out())
        .startsWith("Usage: hookline connect stripe");
    assertThat(CommandRun.of(home, "help", "connect").out())
        .contains("\n  github  ", "stripe,")
        .doesNotContain("\n  stripe  ");
  }

  @ParameterizedTest
  @CsvSource({
    "stauts --json, status",
    "help rejcts, rejects",
    "hlep, help",
    "connect githb acme, github",
    "connect strpe --help, stripe"
  })
  void aMistypedCommandGetsASuggestion(String typed, String meant) {
    CommandRun run = CommandRun.of(home, typed.split(" ", -1));

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("is unknown; did you mean " + meant + "?").hasLineCount(2);
  }

  @Test
  void aWordThatResemblesNoCommandGetsNoSuggestion() {
    assertThat(CommandRun.of(home, "stop").err()).contains("'stop' is unknown\n", "--help");
  }

  @Test
  void everyCommandHasHelp() {
    for (String command :
        List.of("up", "down", "status", "send", "audit", "demo", "query", "migrate", "logs")) {
      CommandRun run = CommandRun.of(home, command, "--help");
      assertThat(run.exitCode()).as(command).isZero();
      assertThat(run.out()).as(command).contains("Usage: hookline " + command);
    }
  }

  @Test
  void aCommandThatNeedsAStackSaysHowToStartOne() {
    for (List<String> command :
        List.of(List.of("query", "SELECT 1"), List.of("migrate"), List.of("migrate", "--json"))) {
      CommandRun run = CommandRun.of(home, command.toArray(String[]::new));
      assertThat(run.exitCode()).as("%s", command).isEqualTo(2);
      assertThat(run.out()).isEmpty();
      assertThat(run.err().lines().toList())
          .singleElement()
          .asString()
          .startsWith("hookline: no stack is up in " + home)
          .contains("./hookline up --detach");
    }
  }

  @Test
  void anInvalidAddressIsReportedWithItsSetting() {
    String file = Installations.FILE.toString();
    CommandRun query =
        CommandRun.of(
            home,
            Map.of("HOOKLINE_CLICKHOUSE", "nonsense"),
            "query",
            "--installation",
            file,
            "SELECT 1");
    assertThat(query.exitCode()).isEqualTo(2);
    assertThat(query.err()).contains("compose.yaml: clickhouse.url", "http://", "'nonsense'");
    CommandRun missing =
        CommandRun.of(home, Map.of("HOOKLINE_INSTALLATION", "/none.yaml"), "audit");
    assertThat(missing.exitCode()).isEqualTo(2);
    assertThat(missing.err()).contains("/none.yaml does not exist");
  }

  @Test
  void aStackTraceNeedsVerbose() {
    assertThat(CommandRun.of(home, "query", "SELECT 1").err()).doesNotContain("\tat ");
    assertThat(CommandRun.of(home, "--verbose", "query", "SELECT 1").err()).contains("\tat ");
    assertThat(CommandRun.of(home, "query", "SELECT 1", "--verbose").err()).contains("\tat ");
  }

  @Test
  void downWithoutAStackSucceeds() throws Exception {
    CommandRun run = CommandRun.of(home, "down", "--json");
    assertThat(run.exitCode()).isZero();
    assertThat(run.json().toString()).isEqualTo("{\"stopped\":[]}");
    assertThat(run.err()).contains("nothing was up");
  }

  @Test
  void statusWithoutAStackIsOneLine() {
    CommandRun run = CommandRun.of(home, "status");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out().lines().toList())
        .singleElement()
        .asString()
        .startsWith("no stack is up in " + home);
    assertThat(run.err()).isEmpty();
  }

  @Test
  void anInvalidStateFileIsReported() throws Exception {
    Files.writeString(home.resolve("state.json"), "{");
    CommandRun run = CommandRun.of(home, "status");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("state.json is not a state file").doesNotContain("\tat ");
  }

  @Test
  void upNamesWhatIsMissingInTheBuild() {
    CommandRun run = CommandRun.of(home, "up");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("is missing");
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void settingsInTheHomeLeaveTheOtherShippedOnes() throws Exception {
    Files.createFile(Files.createDirectories(home.resolve("conf")).resolve("gateway.yml"));
    Files.createFile(home.resolve("conf/job.yaml.txt"));
    assertThat(CommandRun.of(home, "up").err())
        .contains("job.yaml.txt is not read", "flink-jobs.jar is missing");
  }

  @Test
  void logsListsTheKnownComponents() throws Exception {
    assertThat(CommandRun.of(home, "logs", "kafka").err()).contains("no stack was started there");
    Files.createDirectories(home.resolve("logs"));
    Files.writeString(home.resolve("logs/kafka.log"), "one\ntwo\nthree\n");
    assertThat(CommandRun.of(home, "logs", "kafka", "-n", "2").out()).isEqualTo("two\nthree\n");
    Files.writeString(home.resolve("logs/kafka.log"), "a\u001b[2J\n");
    assertThat(CommandRun.of(home, "logs", "kafka").out()).isEqualTo("a\\u001b[2J\n");
    CommandRun unknown = CommandRun.of(home, "logs", "kafak");
    assertThat(unknown.exitCode()).isEqualTo(2);
    assertThat(unknown.err()).contains("[kafka]");
    assertThat(CommandRun.of(home, "logs", "supervisor").err()).contains("up --detach");
    assertThat(CommandRun.of(home, "logs", "--help").out())
        .contains("flink-jobmanager", "flink-tm-1", "supervisor")
        .doesNotContain("taskmanager");
  }
}
