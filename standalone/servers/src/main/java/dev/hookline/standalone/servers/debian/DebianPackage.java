package dev.hookline.standalone.servers.debian;

import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.CachedDirectory;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Debian package that is downloaded, together with any dependencies that this machine lacks, and
 * unpacked into the cache directory without being installed.
 *
 * @param name the name of the package and of its program
 * @param remedy advice that is appended to the error message if the download fails
 */
public record DebianPackage(String name, String remedy) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * Returns the directory with the package's files, which is laid out like {@code /}. Downloads the
   * package if it is not cached.
   *
   * @throws MissingPrerequisiteException if the package cannot be downloaded
   */
  public Path unpacked(Path cache, Consumer<String> progress) {
    return unpacked(cache, progress, Executables::find);
  }

  /** Like {@link #unpacked(Path, Consumer)}, with a custom PATH lookup for tests. */
  public Path unpacked(
      Path cache, Consumer<String> progress, Function<String, Optional<Path>> onPath) {
    Path root = directory(cache);
    if (Files.isDirectory(root)) {
      return root;
    }
    String aptGet = requireTool("apt-get", onPath);
    String dpkg = requireTool("dpkg", onPath);
    return CachedDirectory.get(
        root,
        progress,
        work -> {
          progress.accept("downloading Debian's " + name + " (once, into " + root + ")");
          Path unpacked = Files.createDirectory(work.resolve("unpacked"));
          for (Path deb : download(aptGet, work, progress)) {
            List<String> unpack = List.of(dpkg, "-x", deb.toString(), unpacked.toString());
            requireSuccess(CommandOutput.of(work, TIMEOUT, unpack));
          }
          return unpacked;
        });
  }

  /** The package's directory in the cache. It exists only after a download. */
  public Path directory(Path cache) {
    return cache.resolve("debian").resolve(name);
  }

  /**
   * The value of LD_LIBRARY_PATH for programs of an unpacked package.
   *
   * @param root the directory with the package's files
   */
  public static String libraryPath(Path root) {
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> file.getFileName().toString().contains(".so."))
          .map(file -> file.getParent().toString())
          .distinct()
          .collect(Collectors.joining(":"));
    } catch (IOException e) {
      throw new StandaloneException("cannot read " + root + ": " + e.getMessage(), e);
    }
  }

  private String requireTool(String tool, Function<String, Optional<Path>> onPath) {
    return onPath
        .apply(tool)
        .map(Path::toString)
        .orElseThrow(
            () ->
                new MissingPrerequisiteException(
                    String.format("%s and %s are not on the PATH: %s", name, tool, remedy)));
  }

  /**
   * Downloads the package and its missing dependencies, and returns the .deb files. If that fails,
   * it retries with a freshly updated private copy of the package lists, because the system's lists
   * may be empty or outdated and only root can update them.
   */
  private List<Path> download(String aptGet, Path work, Consumer<String> progress)
      throws IOException {
    Path directory = Files.createDirectory(work.resolve("first"));
    CommandOutput output = download(aptGet, List.of(), directory);
    if (output.exitCode() != 0) {
      progress.accept(output.lastLine() + ": trying again after apt-get update");
      Files.createDirectories(work.resolve("lists/partial"));
      List<String> options =
          List.of(
              "-oDir::State::Lists=" + work.resolve("lists").toAbsolutePath(),
              "-oDir::Cache=" + work.toAbsolutePath(),
              "-oAPT::Sandbox::User=root");
      run(work, List.of(aptGet, "update"), options);
      directory = Files.createDirectory(work.resolve("second"));
      output = download(aptGet, options, directory);
    }
    requireSuccess(output);
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".deb")).toList();
    }
  }

  /** Asks apt-get which packages an installation would add, and downloads them. */
  private CommandOutput download(String aptGet, List<String> options, Path directory) {
    CommandOutput simulated =
        run(
            directory,
            List.of(aptGet, "--simulate", "--no-install-recommends", "install", name),
            options);
    if (simulated.exitCode() != 0) {
      return simulated;
    }
    List<String> download = new ArrayList<>(List.of(aptGet, "download"));
    simulated
        .text()
        .lines()
        .filter(line -> line.startsWith("Inst "))
        .map(line -> line.split(" ", 3)[1])
        .forEach(download::add);
    return run(directory, download, options);
  }

  private static CommandOutput run(Path directory, List<String> command, List<String> options) {
    return CommandOutput.of(
        directory, TIMEOUT, Stream.concat(command.stream(), options.stream()).toList());
  }

  private void requireSuccess(CommandOutput output) {
    if (output.exitCode() != 0) {
      throw new MissingPrerequisiteException(
          String.format(
              "%s is not on the PATH and cannot be downloaded (%s): %s",
              name, output.lastLine(), remedy));
    }
  }
}
