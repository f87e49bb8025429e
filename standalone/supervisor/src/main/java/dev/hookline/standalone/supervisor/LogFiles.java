package dev.hookline.standalone.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The log files of a stack, which stay after it has stopped. */
public final class LogFiles {
  private static final String SUFFIX = ".log";

  private LogFiles() {}

  /** Returns the log files by component name; empty if no stack was started in this home. */
  public static Map<String, Path> of(Home home) throws IOException {
    Map<String, Path> logs = new TreeMap<>();
    if (Files.isDirectory(home.logs())) {
      try (Stream<Path> files = Files.list(home.logs())) {
        for (Path file : files.toList()) {
          String name = file.getFileName().toString();
          if (name.endsWith(SUFFIX)) {
            logs.put(name.substring(0, name.length() - SUFFIX.length()), file);
          }
        }
      }
    }
    Path jobManager = logs.get(LocalStack.JOB_MANAGER);
    if (jobManager != null) {
      logs.put("flink", jobManager);
    }
    return logs;
  }
}
