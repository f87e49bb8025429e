package dev.hookline.standalone.servers.redis;

import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.debian.DebianPackage;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The Redis executable to run, which is an installed Redis or Valkey, or else one from a downloaded
 * Debian package.
 *
 * @param environment the environment variables that the executable needs
 */
record RedisProgram(Path executable, Map<String, String> environment) {
  private static final String PROGRAM = "redis-server";
  private static final DebianPackage PACKAGE = new DebianPackage(PROGRAM, "install Redis 7");

  /**
   * Finds the program, and downloads it if it is missing.
   *
   * @throws MissingPrerequisiteException if it cannot be downloaded
   */
  static RedisProgram find(
      Path cache, Consumer<String> progress, Function<String, Optional<Path>> onPath) {
    Optional<Path> installed = onPath.apply(PROGRAM).or(() -> onPath.apply("valkey-server"));
    if (installed.isPresent()) {
      return new RedisProgram(installed.get(), Map.of());
    }
    Path root = PACKAGE.unpacked(cache, progress, onPath);
    return new RedisProgram(
        root.resolve("usr/bin").resolve(PROGRAM),
        Map.of("LD_LIBRARY_PATH", DebianPackage.libraryPath(root)));
  }
}
