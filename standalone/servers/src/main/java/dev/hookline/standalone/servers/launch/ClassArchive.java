package dev.hookline.standalone.servers.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.attribute.PosixFilePermissions.asFileAttribute;
import static java.nio.file.attribute.PosixFilePermissions.fromString;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.DirectoryLock;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The class data sharing (CDS) archive for a directory of jars, which halves the CPU time of a
 * JVM's start. While there is no valid archive, processes record which classes they load, and
 * {@link #build} makes one from these lists. A process never fails for lack of an archive.
 *
 * <p>Java 25's AOT cache would not be simpler, because a process writes its training data only when
 * it exits in order, and a cache is refused unless options such as {@code --add-opens} match.
 *
 * <p>The launcher script finds the commands' archive by the same name, compares its size with the
 * first word of the stamp file, and repeats {@link #requirePrivate}.
 */
public final class ClassArchive {
  private static final Logger LOG = LoggerFactory.getLogger(ClassArchive.class);

  /** At the lowest priority, a dump gets about 1% of a busy core. */
  private static final Duration DUMP_TIMEOUT = Duration.ofMinutes(30);

  /**
   * A prefix that runs a command at the lowest priority. A {@link ChildProcess} has its own
   * session, and where Linux shares the CPU between sessions (autogroups), {@code nice} alone has
   * no effect.
   */
  private static final List<String> LOWEST_PRIORITY =
      List.of("/bin/sh", "-c", "echo 19 >/proc/self/autogroup; exec nice -n 19 \"$@\"", "sh");

  /** Enough for two copies of Hookline. */
  private static final int MAX_ARCHIVES = 12;

  private static final int MAX_RECORDINGS = 8;
  private static final int STICKY = 01000;
  private static final int GROUP_WRITE = 020;
  private static final int OTHERS_WRITE = 02;

  private final Path lib;
  private final boolean enabled;
  private final Path directory;

  ClassArchive(Path lib, String archives) {
    this.lib = lib.toAbsolutePath();
    this.directory =
        Path.of(archives, this.lib.toString().replace('/', '_') + ".cds").toAbsolutePath();
    // The JVM would split the archive's path at a colon.
    this.enabled = !archives.isEmpty() && !directory.toString().contains(":");
  }

  /** Returns the archive for processes whose class path begins with the jars in {@code lib}. */
  public static ClassArchive of(Path lib) {
    String inCache = CacheDirectory.path().resolve("classes").toString();
    return new ClassArchive(lib, System.getenv().getOrDefault("HOOKLINE_CLASS_ARCHIVES", inCache));
  }

  /**
   * Returns the JVM options that make a process either use the archive or record its classes. The
   * list is empty if archives are turned off, or if their directory is read-only or not private.
   */
  public List<String> options() {
    if (!enabled) {
      return List.of();
    }
    try {
      Files.createDirectories(directory, asFileAttribute(fromString("rwx------")));
      Path real = requirePrivate(directory);
      if (isValid()) {
        // Java 25 would log an error about Flink's --add-opens, although it uses the archive.
        return List.of("-XX:SharedArchiveFile=" + requirePrivate(archive()), "-Xlog:cds=off");
      }
      keepNewest(MAX_RECORDINGS, files(real, ".classes"));
      return List.of("-XX:DumpLoadedClassList=" + Files.createTempFile(real, "", ".classes"));
    } catch (IOException e) {
      LOG.info("starting without a class data archive: {}", e.toString());
      return List.of();
    }
  }

  /** Returns the lists of classes that processes have recorded since the last build. */
  public List<Path> recordings() {
    return enabled ? files(directory, ".classes") : List.of();
  }

  /**
   * Builds the archive if there are recordings, which takes several seconds. It gives up if another
   * process is building it, and only logs a failure.
   */
  public void build() {
    build(List.of());
  }

  /** Like {@link #build()}, but leaves the CPU to any other process that needs it. */
  public void buildAtLowestPriority() {
    build(LOWEST_PRIORITY);
  }

  @SuppressWarnings("try") // the lock is held, but never referenced
  private void build(List<String> commandPrefix) {
    if (recordings().isEmpty()) {
      return;
    }
    try (DirectoryLock lock = DirectoryLock.take(requirePrivate(directory))) {
      if (!isValid()) {
        dump(commandPrefix);
      }
      keepNewest(0, recordings());
      keepNewest(MAX_ARCHIVES, files(directory.getParent(), ".cds"));
    } catch (IOException | StandaloneException e) {
      LOG.info("no class data archive was built for {}: {}", lib, e.toString());
    }
  }

  private void dump(List<String> commandPrefix) throws IOException {
    String inputs = inputs();
    Path unfinished = directory.resolve("unfinished.jsa");
    Path log = Files.writeString(directory.resolve("dump.log"), "");
    List<String> command = new ArrayList<>(commandPrefix);
    command.addAll(
        List.of(
            Jvm.installedJava().toString(),
            "-Xshare:dump",
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:SharedClassListFile=" + Files.write(directory.resolve("all.txt"), classes()),
            "-XX:SharedArchiveFile=" + unfinished,
            "-cp",
            lib + "/*"));
    try (ChildProcess dump = ChildProcess.builder("class-archive", command).log(log).start()) {
      if (dump.awaitExit(DUMP_TIMEOUT) && dump.exitCode() == 0) {
        Files.move(unfinished, archive(), StandardCopyOption.ATOMIC_MOVE);
        Files.writeString(directory.resolve("stamp"), sizeAndChecksum() + inputs);
      }
    }
  }

  /**
   * Merges the recordings. Newer JVMs number the classes in each list, so this removes the numbers,
   * and the entries that depend on them or on the exact class files.
   */
  private Set<String> classes() throws IOException {
    Set<String> classes = new LinkedHashSet<>();
    for (Path recording : recordings()) {
      String text = new String(Files.readAllBytes(recording), UTF_8);
      // A running or killed process may have written half a line.
      text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .filter(line -> !line.contains(" source: ") && !line.startsWith("@cp "))
          .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
    }
    return classes;
  }

  private Path archive() {
    return directory.resolve("classes.jsa");
  }

  /** Returns whether the archive is undamaged, and was built by this JVM from the current jars. */
  private boolean isValid() {
    try {
      return Files.readString(directory.resolve("stamp")).equals(sizeAndChecksum() + inputs());
    } catch (IOException e) {
      return false;
    }
  }

  private String inputs() throws IOException {
    StringBuilder inputs = new StringBuilder(Jvm.JAVA + " " + Runtime.version() + "\n");
    inputs.append(Files.getLastModifiedTime(lib)).append('\n');
    for (Path jar : files(lib, ".jar")) {
      inputs.append(jar).append(' ').append(Files.getLastModifiedTime(jar)).append('\n');
    }
    return inputs.toString();
  }

  private String sizeAndChecksum() throws IOException {
    CRC32 crc = new CRC32();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(archive()), crc)) {
      long size = in.transferTo(OutputStream.nullOutputStream());
      return size + " " + crc.getValue() + "\n";
    }
  }

  /**
   * Returns the real path of a file, after checking that only this user and root can replace it or
   * any directory above it, because an archive is code. A group with the user's own id is taken to
   * be that user's private group.
   */
  private static Path requirePrivate(Path file) throws IOException {
    int user = attribute(Path.of("/proc/self"), "uid");
    Path real = file.toRealPath();
    for (Path path = real; path != null; path = path.getParent()) {
      int owner = attribute(path, "uid");
      int mode = attribute(path, "mode");
      int foreignWrite = attribute(path, "gid") == user ? OTHERS_WRITE : OTHERS_WRITE | GROUP_WRITE;
      if ((owner != user && owner != 0) || ((mode & foreignWrite) != 0 && (mode & STICKY) == 0)) {
        throw new IOException("another user can write to " + path);
      }
    }
    return real;
  }

  private static int attribute(Path path, String name) throws IOException {
    return (Integer) Files.getAttribute(path, "unix:" + name);
  }

  private static void keepNewest(int count, List<Path> files) throws IOException {
    Comparator<Path> byAge = Comparator.comparing(file -> -file.toFile().lastModified());
    for (Path old : files.stream().sorted(byAge).skip(count).toList()) {
      FileTree.delete(old);
    }
  }

  private static List<Path> files(Path directory, String suffix) {
    File[] files = directory.toFile().listFiles((parent, name) -> name.endsWith(suffix));
    return files == null ? List.of() : Stream.of(files).map(File::toPath).sorted().toList();
  }
}
