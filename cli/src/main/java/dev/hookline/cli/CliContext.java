package dev.hookline.cli;

import dev.hookline.config.ConfFolders;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The environment variables, directories and output streams that a command runs with. Commands
 * receive the context from their factory, so that tests can substitute their own.
 *
 * @param root the checkout or the unpacked archive, which contains the shipped {@code conf/}
 * @param dist the built distribution, which contains {@code lib/} and {@code job/}
 * @param home the data directory, where the local stack keeps its data, logs and state
 * @param out the stream for results
 * @param err the stream for progress messages, warnings and errors
 */
public record CliContext(
    Map<String, String> environment,
    Path root,
    Path dist,
    Path home,
    PrintStream out,
    PrintStream err) {

  /** The name by which the user invoked the command, for messages that suggest a command to run. */
  public static final String COMMAND = System.getProperty("hookline.command", "./hookline");

  /**
   * The width of the terminal in columns; 0 if it is unknown, and -1 if stdout is not a terminal.
   */
  public static final int COLUMNS = Integer.getInteger("hookline.columns", -1);

  public CliContext {
    environment = Map.copyOf(environment);
    root = root.toAbsolutePath().normalize();
    dist = dist.toAbsolutePath().normalize();
    home = home.toAbsolutePath().normalize();
  }

  /**
   * Creates a context from this JVM's properties and environment. The launcher sets {@code
   * hookline.root} (default: the working directory) and {@code hookline.dist}. {@code
   * HOOKLINE_HOME} defaults to {@code .hookline} in the root.
   */
  public static CliContext fromSystem() {
    Map<String, String> environment = System.getenv();
    Path root = Path.of(System.getProperty("hookline.root", ""));
    Path dist =
        Path.of(System.getProperty("hookline.dist", root.resolve("target/dist").toString()));
    String home = environment.get("HOOKLINE_HOME");
    return new CliContext(
        environment,
        root,
        dist,
        home == null || home.isBlank() ? root.resolve(".hookline") : Path.of(home),
        stream(FileDescriptor.out),
        stream(FileDescriptor.err));
  }

  /** Returns the data directory's {@code conf} and the shipped one. */
  public ConfFolders conf() {
    return new ConfFolders(home.resolve("conf"), root.resolve("conf"));
  }

  /** Returns the path of a settings file, such as {@code worker.yaml}. The file may not exist. */
  public Path conf(String name) {
    return conf().file(name);
  }

  /** Returns a terminal that writes to {@link #out} and {@link #err}, in text or JSON mode. */
  public Terminal terminal(boolean json) {
    return new Terminal(out, err, json, COLUMNS, Boolean.getBoolean("hookline.interactive"));
  }

  /** Returns a context with this default for an environment variable. An existing value is kept. */
  public CliContext withDefault(String variable, String value) {
    return with(variable, environment.getOrDefault(variable, value));
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  /** Returns a copy in which the environment variable has this value. */
  public CliContext with(String variable, String value) {
    Map<String, String> variables = new HashMap<>(environment);
    variables.put(variable, value);
    return new CliContext(variables, root, dist, home, out, err);
  }
}
