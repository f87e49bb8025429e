package dev.hookline.bench;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.ManagedService;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Appends measurements of a stack's resource use to {@code samples.tsv} in its data directory. Each
 * line has the round, a name and a value.
 */
record ResourceSamples(Path home) {
  private static final Set<String> WITHOUT_JAVA_HEAP = Set.of("clickhouse", "redis", "postgres");
  private static final int MAX_FOLDER_DEPTH = 3;

  void add(int round, String name, Number value) throws IOException {
    String line = round + "\t" + name + "\t" + value.longValue() + "\n";
    Files.writeString(home.resolve("samples.tsv"), line, CREATE, APPEND);
  }

  /**
   * Samples the folders of the data directory, the given processes, and this process as their
   * supervisor.
   */
  void addAll(int round, List<ManagedService> processes) throws IOException, InterruptedException {
    addProcess(round, "supervisor", ProcessHandle.current().pid());
    for (ManagedService process : processes) {
      addProcess(round, process.name(), process.pid());
    }
    addFolder(round, home.toFile(), 0);
  }

  static long writtenBytes(long pid) throws IOException {
    return numberAfter("write_bytes:", Path.of("/proc/" + pid, "io"));
  }

  private void addProcess(int round, String name, long pid)
      throws IOException, InterruptedException {
    Path status = Path.of("/proc/" + pid, "status");
    add(round, name + ": pid", pid);
    add(round, name + ": resident, KiB", numberAfter("VmRSS:", status));
    add(round, name + ": threads", numberAfter("Threads:", status));
    add(round, name + ": open files", status.resolveSibling("fd").toFile().list().length);
    add(round, name + ": written so far, kB", writtenBytes(pid) / 1000);
    if (!WITHOUT_JAVA_HEAP.contains(name)) {
      // The histogram is taken after a full GC. Its file is kept to show which class has grown.
      Path histogram = Files.createDirectories(home.resolve("heaps")).resolve(name + "-" + round);
      new ProcessBuilder("timeout", "60", "jcmd", Long.toString(pid), "GC.class_histogram")
          .redirectOutput(histogram.toFile())
          .start()
          .waitFor();
      add(round, name + ": heap, kB", numberAfter("Total +\\d+", histogram) / 1000);
    }
  }

  /** Returns the sizes of all files below a folder. A file may disappear at any time. */
  private LongSummaryStatistics addFolder(int round, File folder, int depth) throws IOException {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    File[] files = folder.listFiles();
    for (File file : files == null ? new File[0] : files) {
      sizes.accept(file.length());
      if (file.isDirectory() && !Files.isSymbolicLink(file.toPath())) {
        sizes.combine(addFolder(round, file, depth + 1));
      }
    }
    if (depth <= MAX_FOLDER_DEPTH) {
      add(round, home.relativize(folder.toPath()) + "/: files", sizes.getCount());
      add(round, home.relativize(folder.toPath()) + "/: kB", sizes.getSum() / 1000);
    }
    return sizes;
  }

  private static long numberAfter(String label, Path file) throws IOException {
    Matcher number =
        Pattern.compile("(?m)^" + label + "\\s+(\\d+)").matcher(Files.readString(file));
    if (!number.find()) {
      throw HooklineException.error(file + " has no line " + label);
    }
    return Long.parseLong(number.group(1));
  }
}
