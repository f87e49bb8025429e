package dev.hookline.standalone.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.debian.DebianPackage;
import dev.hookline.testsupport.docs.Checkout;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs Docker Compose, using {@code docker-compose}, {@code docker compose}, or else a downloaded
 * Debian package.
 */
final class DockerCompose {

  private static final DebianPackage DEBIANS =
      new DebianPackage("docker-compose", "install docker-compose");
  private static final Duration ASK_LIMIT = Duration.ofMinutes(2);

  private final List<String> program;
  private final Map<String, String> environment;

  private DockerCompose(List<String> program, Map<String, String> environment) {
    this.program = program;
    this.environment = environment;
  }

  /**
   * Finds an installed Docker Compose, or else downloads Debian's package into the cache.
   *
   * @param environment variables to add to this process's environment
   * @return empty if it is unavailable; the reason is logged
   */
  static Optional<DockerCompose> findOrFetch(Map<String, String> environment) {
    return find(environment).or(() -> fetch(environment));
  }

  private static Optional<DockerCompose> fetch(Map<String, String> environment) {
    try {
      Path root = DEBIANS.unpacked(CacheDirectory.path(), System.err::println);
      Map<String, String> all = new HashMap<>(environment);
      all.put("PYTHONPATH", root.resolve("usr/lib/python3/dist-packages").toString());
      all.put("LD_LIBRARY_PATH", DebianPackage.libraryPath(root));
      List<String> program = program(root);
      List<String> asked = new ArrayList<>(program);
      asked.add("version");
      Run version = run(asked, all, ASK_LIMIT);
      if (version.exitCode() == 0) {
        return Optional.of(new DockerCompose(program, all));
      }
      System.err.println("Debian's docker-compose does not run here: " + version.output());
    } catch (StandaloneException | IOException e) {
      System.err.println("docker-compose cannot be fetched: " + e.getMessage());
    }
    return Optional.empty();
  }

  /**
   * Returns the command that runs the unpacked docker-compose. On Debian 12 it is a script whose
   * shebang names a Python that may not be installed, so the interpreter is chosen here.
   */
  private static List<String> program(Path root) throws IOException {
    Path file = root.resolve("usr/bin/docker-compose");
    try (InputStream in = Files.newInputStream(file)) {
      if (in.read() != '#') {
        return List.of(file.toString());
      }
    }
    Path installed = Path.of("/usr/bin/python3");
    Path python = Files.isExecutable(installed) ? installed : root.resolve("usr/bin/python3");
    return List.of(python.toString(), file.toString());
  }

  /**
   * Finds an installed {@code docker-compose} or {@code docker compose}.
   *
   * @param environment variables to add to this process's environment
   * @return empty if neither is installed
   */
  static Optional<DockerCompose> find(Map<String, String> environment) {
    for (List<String> candidate :
        List.of(List.of("docker-compose"), List.of("docker", "compose"))) {
      List<String> asked = new ArrayList<>(candidate);
      asked.add("version");
      try {
        if (run(asked, Map.of(), ASK_LIMIT).exitCode() == 0) {
          return Optional.of(new DockerCompose(candidate, environment));
        }
      } catch (IOException notHere) {
        // try the next candidate
      }
    }
    return Optional.empty();
  }

  /** Finds an installed Docker Compose, and fails if there is none. */
  static DockerCompose need(Map<String, String> environment) {
    return find(environment)
        .orElseThrow(() -> new AssertionError("neither docker-compose nor docker compose"));
  }

  /** Generates passwords into a file, as a user does, and returns its variables. */
  static Map<String, String> makePasswords(Path file) throws IOException {
    succeed(List.of("deploy/docker/make-passwords", file.toString()), Map.of(), ASK_LIMIT);
    Map<String, String> variables = new HashMap<>();
    for (String line : Files.readAllLines(file)) {
      variables.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
    }
    return variables;
  }

  /** A program's exit code, and its combined stdout and stderr. */
  record Run(int exitCode, String output) {}

  /**
   * Runs Docker Compose in the checkout's root, asserts that it succeeds, and returns its output.
   */
  String run(Duration limit, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments));
    return succeed(command, environment, limit);
  }

  /** Runs a program in the checkout's root, asserts that it succeeds, and returns its output. */
  static String succeed(List<String> command, Map<String, String> environment, Duration limit)
      throws IOException {
    Run run = run(command, environment, limit);
    assertThat(run.exitCode()).as("%s said: %s", command, run.output()).isZero();
    return run.output();
  }

  private static Run run(List<String> command, Map<String, String> environment, Duration limit)
      throws IOException {
    Path output = Files.createTempFile("compose", ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(new File(Checkout.root().toString()))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    try {
      if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new AssertionError(
            command + " has not ended within " + limit + ": " + Files.readString(output));
      }
      return new Run(process.exitValue(), Files.readString(output));
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while " + command + " ran", e);
    } finally {
      Files.delete(output);
    }
  }
}
