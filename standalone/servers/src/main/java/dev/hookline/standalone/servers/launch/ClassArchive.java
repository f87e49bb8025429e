package dev.hookline.standalone.servers.launch;

import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Manages a class data sharing (CDS) archive for a directory of jars, which halves the CPU time of
 * a JVM's start.
 *
 * <p>The first processes record which classes they load, and a later start builds the archive from
 * these lists, which takes a few seconds. If that fails, or the archive does not match the JVM,
 * processes start without it.
 */
final class ClassArchive {
  /**
   * The length of the recording phase, which begins when the first process starts. Processes that
   * start during it record the classes that they load, and the first one after it builds the
   * archive.
   */
  private static final Duration RECORDING = Duration.ofSeconds(20);

  private static final Duration DUMP_TIMEOUT = Duration.ofMinutes(2);

  private ClassArchive() {}

  /**
   * Returns the JVM options for a process that runs on the jars in {@code lib}. They make it either
   * record the classes that it loads or use the finished archive. The list is empty if {@code
   * HOOKLINE_CLASS_ARCHIVES} is not set, or if recording is over but no archive exists.
   */
  static List<String> options(Path lib) {
    String archives = System.getenv().getOrDefault("HOOKLINE_CLASS_ARCHIVES", "");
    try {
      return archives.isBlank()
          ? List.of()
          : options(lib.toAbsolutePath(), Path.of(archives).toAbsolutePath(), Instant.now());
    } catch (IOException e) {
      throw new StandaloneException("cannot use HOOKLINE_CLASS_ARCHIVES=" + archives + ": " + e, e);
    }
  }

  static List<String> options(Path lib, Path archives, Instant now) throws IOException {
    Path directory = Files.createDirectories(archives.resolve(name(lib)));
    Path started = directory.resolve("started");
    if (isFirstToCreate(started)
        || now.isBefore(Files.getLastModifiedTime(started).toInstant().plus(RECORDING))) {
      return List.of(
          "-XX:DumpLoadedClassList=" + directory.resolve(UUID.randomUUID() + ".classes"));
    }
    Path archive = directory.resolve("classes.jsa");
    Path log = directory.resolve("dump.log");
    if (isFirstToCreate(log)) {
      dump(lib, archive, log);
    }
    return Files.exists(archive) ? List.of("-XX:SharedArchiveFile=" + archive) : List.of();
  }

  /**
   * Returns an archive name that depends on the Java version and the jars, because an archive is
   * valid only for the JVM and the jars that it was built from.
   */
  private static String name(Path lib) throws IOException {
    StringBuilder inputs = new StringBuilder(Runtime.version().toString());
    for (Path jar : files(lib, ".jar")) {
      inputs.append(jar).append(Files.getLastModifiedTime(jar));
    }
    return lib.getFileName() + "-" + Integer.toHexString(inputs.toString().hashCode());
  }

  private static void dump(Path lib, Path archive, Path log) throws IOException {
    Set<String> classes = new LinkedHashSet<>();
    for (Path recorded : files(archive.getParent(), ".classes")) {
      String text = new String(Files.readAllBytes(recorded), StandardCharsets.UTF_8);
      // A running or killed process may have written half a line.
      text.substring(0, text.lastIndexOf('\n') + 1).lines().forEach(classes::add);
    }
    Path unfinished = archive.resolveSibling("unfinished.jsa");
    List<String> command =
        List.of(
            Jvm.installedJava().toString(),
            "-Xshare:dump",
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:SharedClassListFile=" + Files.write(archive.resolveSibling("all.txt"), classes),
            "-XX:SharedArchiveFile=" + unfinished,
            "-cp",
            lib + "/*");
    try (ChildProcess dump = ChildProcess.builder("class-archive", command).log(log).start()) {
      if (dump.awaitExit(DUMP_TIMEOUT) && dump.exitCode() == 0) {
        Files.move(unfinished, archive, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  private static boolean isFirstToCreate(Path file) throws IOException {
    return file.toFile().createNewFile();
  }

  private static List<Path> files(Path directory, String suffix) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }
}
