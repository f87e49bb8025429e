package dev.hookline.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The environment variables, directories and output streams of a command. Commands receive it from
 * their factory, so that a test can replace them.
 *
 * @param environment the environment variables
 * @param root the checkout or the unpacked archive: holds the shipped {@code conf/}
 * @param dist the built distribution: {@code lib/}, {@code job/}
 * @param home where the stack keeps data, logs and state
 * @param out results
 * @param err everything else
 */
public record CliContext(
    Map<String, String> environment,
    Path root,
    Path dist,
    Path home,
    PrintStream out,
    PrintStream err) {

  /** How the user calls the command; for suggestions that are meant to be copied. */
  public static final String COMMAND = System.getProperty("hookline.command", "./hookline");

  /** The width of the terminal: 0 if it is unknown, and -1 if stdout is no terminal. */
  public static final int COLUMNS = Integer.getInteger("hookline.columns", -1);

  /** Makes the paths absolute and copies the environment. */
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

  /**
   * Returns a settings file, such as {@code worker.yaml}; it may not exist. A directory {@code
   * conf} in the data directory replaces the shipped one as a whole, because the files refer to
   * their neighbours. If it has only {@code tables}, it replaces only that folder.
   */
  public Path conf(String name) {
    Path own = home.resolve("conf");
    boolean hasOnlyTables = Arrays.equals(own.toFile().list(), new String[] {"tables"});
    boolean isOwn = hasOnlyTables ? name.equals("tables") : Files.isDirectory(own);
    return (isOwn ? own : root.resolve("conf")).resolve(name);
  }

  /** Returns a terminal on {@link #out} and {@link #err}, for text or for JSON. */
  public Terminal terminal(boolean json) {
    return new Terminal(out, err, json, COLUMNS);
  }

  /** Returns a copy that sets the variable if it is not set. */
  public CliContext withDefault(String variable, String value) {
    return with(variable, environment.getOrDefault(variable, value));
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  /** Returns a copy that sets the variable. */
  public CliContext with(String variable, String value) {
    Map<String, String> variables = new HashMap<>(environment);
    variables.put(variable, value);
    return new CliContext(variables, root, dist, home, out, err);
  }
}
