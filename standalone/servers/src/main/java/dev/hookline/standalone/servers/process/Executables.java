package dev.hookline.standalone.servers.process;

import dev.hookline.standalone.servers.MissingPrerequisiteException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

public final class Executables {
  private Executables() {}

  /** Returns the path of the program, or empty if it is not on the PATH. */
  public static Optional<Path> find(String program) {
    return find(program, System.getenv().getOrDefault("PATH", ""));
  }

  /**
   * Returns the path of the program.
   *
   * @param remedy advice that is appended to the error message if the program is missing
   * @throws MissingPrerequisiteException if it is not on the PATH
   */
  public static Path require(String program, String remedy) {
    return find(program)
        .orElseThrow(
            () -> new MissingPrerequisiteException(program + " is not on the PATH: " + remedy));
  }

  static Optional<Path> find(String program, String path) {
    return Stream.of(path.split(File.pathSeparator, -1))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, program))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }
}
