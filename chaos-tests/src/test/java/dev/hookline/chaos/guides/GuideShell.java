package dev.hookline.chaos.guides;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.stack.RunningStack;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reader's terminal, in a directory that has the data directory {@code .hookline}, and a link to
 * the archive's {@code hookline}. It runs the {@code sh} blocks of a guide against the stack of
 * that directory.
 *
 * <ul>
 *   <li>Every command must succeed. Variables and functions stay for the next block.
 *   <li>A {@code text} block right after a block is its standard output. {@code …} matches any
 *       text.
 *   <li>After the line {@code <!-- test: repeat -->}, a block is repeated until it passes.
 *   <li>After the line {@code <!-- test: skip -->}, a block does not run.
 *   <li>The default addresses of the gateway and ClickHouse become those of the stack.
 * </ul>
 */
final class GuideShell implements AutoCloseable {
  private static final Path ROOT = Checkout.root();

  private static final Pattern STEP =
      Pattern.compile(
          "(?:<!-- test: (\\w+) -->\\s+)?```sh\\n(.*?)```\\s+(?:```text\\n(.*?)```)?",
          Pattern.DOTALL);

  private static final String SCRIPT =
      """
      exec 2>.errors
      set -a -e -o pipefail
      source .variables
      LC_ALL=C.UTF-8 HOOKLINE_HOME=$PWD/.hookline PATH=$PWD:$PATH
      %s
      { export -p; declare -f; } >.variables
      """;

  final RunningStack stack;
  private final Path directory;

  /** Fills the directory, and starts the stack. */
  GuideShell(Path directory) throws IOException {
    this.directory = directory;
    Path home = Files.createDirectory(directory.resolve(".hookline"));
    RunningStack.execute(
        directory, ROOT.resolve("standalone/archive/assemble").toString(), "archive", "--pipeline");
    Path command =
        Files.createSymbolicLink(directory.resolve("hookline"), Path.of("archive/bin/hookline"));
    Files.createFile(directory.resolve(".variables"));
    // Disable the JVM's class data sharing archives, which work only with the jars that they were
    // made from.
    Map<String, String> variables =
        Map.of("JAVA_HOME", System.getProperty("java.home"), "HOOKLINE_CLASS_ARCHIVES", "");
    stack = new RunningStack(home, List.of(command.toString()), variables, "");
  }

  /**
   * Runs a guide, such as {@code sink-clickhouse/docs/materialized-views.md}, in a new terminal.
   */
  void follow(String guide) throws IOException {
    Files.writeString(directory.resolve(".variables"), "");
    List<MatchResult> steps =
        STEP.matcher(Files.readString(ROOT.resolve(guide))).results().toList();
    assertThat(steps).as("the blocks of %s", guide).anyMatch(step -> step.group(3) != null);
    for (MatchResult step : steps) {
      if ("repeat".equals(step.group(1))) {
        RunningStack.await(step.group(2)).untilAsserted(() -> check(step));
      } else if (!"skip".equals(step.group(1))) {
        check(step);
      }
    }
  }

  /** Runs commands that must succeed, and returns their standard output. */
  String run(String commands) throws IOException {
    String script = SCRIPT.formatted(withAddresses(commands));
    CommandOutput output =
        CommandOutput.of(directory, RunningStack.TIMEOUT, List.of("bash", "-c", script));
    assertThat(output.exitCode())
        .as("%s%n%s%n%s", commands, output.text(), Files.readString(directory.resolve(".errors")))
        .isZero();
    return output.text();
  }

  private void check(MatchResult step) throws IOException {
    String output = run(step.group(2));
    if (step.group(3) != null) {
      String expected =
          Stream.of(withAddresses(step.group(3)).strip().split("…", -1))
              .map(Pattern::quote)
              .collect(Collectors.joining("(?s:.*)"));
      assertThat(output).as(step.group(2)).matches(expected);
    }
  }

  private String withAddresses(String text) {
    return text.replace("127.0.0.1:8080", stack.installation.gateway().getAuthority())
        .replace("127.0.0.1:8123", stack.installation.clickhouse().url().getAuthority());
  }

  @Override
  public void close() {
    stack.close();
  }
}
