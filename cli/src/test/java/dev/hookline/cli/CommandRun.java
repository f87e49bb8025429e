package dev.hookline.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.testsupport.docs.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The exit code, stdout and stderr of one run of the {@code hookline} command. */
public record CommandRun(int exitCode, String out, String err) {

  /**
   * Runs the command in this process, with the given data directory and no environment variables.
   */
  public static CommandRun of(Path home, String... arguments) {
    return of(home, Map.of(), arguments);
  }

  public static CommandRun of(Path home, Map<String, String> environment, String... arguments) {
    Map<String, String> variables = new HashMap<>(environment);
    variables.putIfAbsent("HOOKLINE_ANALYST_PASSWORD", "unused"); // conf/compose.yaml requires it
    return run(home, home.resolve("no-distribution"), variables, arguments);
  }

  public static CommandRun run(
      Path home, Path dist, Map<String, String> environment, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Path root = Checkout.root();
    int exitCode =
        HooklineMain.run(
            new CliContext(
                environment,
                root,
                dist,
                home,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8)),
            arguments);
    return new CommandRun(
        exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /**
   * Returns the command line that starts the command as a separate process, on the packaged
   * distribution.
   */
  public static List<String> commandLine(String... arguments) {
    return Stream.concat(
            Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dhookline.root=" + Checkout.root(),
                "-Dhookline.dist=" + Checkout.dist(),
                "-cp",
                System.getProperty("java.class.path"),
                HooklineMain.class.getName()),
            Stream.of(arguments))
        .toList();
  }

  /** Parses the last line of stdout, which must be a JSON object. */
  public JsonNode json() throws IOException {
    List<String> lines = out.lines().toList();
    return new ObjectMapper().readTree(lines.get(lines.size() - 1));
  }
}
