package dev.hookline.chaos.nemesis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The state of a process in {@code /proc/<pid>/stat}; see proc(5). */
record ProcessState(boolean stopped, long cpuTicks) {

  private static final int STATE = 0;
  private static final int USER_TICKS = 11;
  private static final int SYSTEM_TICKS = 12;

  static ProcessState of(long pid) throws IOException {
    return read(Path.of("/proc/" + pid));
  }

  /**
   * Returns whether every thread of a process is stopped. A signal reaches the threads one by one,
   * and the process's own state shows only the first thread.
   */
  static boolean allThreadsStopped(long pid) throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
      for (Path thread : threads.toList()) {
        if (!read(thread).stopped()) {
          return false;
        }
      }
    }
    return true;
  }

  static boolean exists(long pid) {
    return Files.exists(Path.of("/proc/" + pid));
  }

  private static ProcessState read(Path directory) throws IOException {
    String line = Files.readString(directory.resolve("stat"));
    // The command name before the fields may contain spaces and parentheses.
    String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
    return new ProcessState(
        fields[STATE].equals("T"),
        Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]));
  }
}
