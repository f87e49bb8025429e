package dev.hookline.standalone.supervisor;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies a process by its id and its start time, because process ids are reused.
 *
 * @param startTicks the process's start time in clock ticks since boot, from field 22 of {@code
 *     /proc/<pid>/stat}
 */
public record ProcessRef(long pid, long startTicks) {
  private static final int STATE_FIELD = 0;
  private static final int START_FIELD = 19;

  /** Returns the running process with this id, or empty if there is none or it is a zombie. */
  public static Optional<ProcessRef> of(long pid) {
    return readStat(pid)
        .filter(fields -> !fields[STATE_FIELD].equals("Z"))
        .map(fields -> new ProcessRef(pid, Long.parseLong(fields[START_FIELD])));
  }

  /** Whether a signal such as SIGSTOP has suspended the process with this id. */
  public static boolean isSuspended(long pid) {
    return readStat(pid).filter(fields -> fields[STATE_FIELD].equals("T")).isPresent();
  }

  private static Optional<String[]> readStat(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
      // The second field is the program's name in parentheses, which may contain spaces.
      return Optional.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public static ProcessRef self() {
    return of(ProcessHandle.current().pid())
        .orElseThrow(() -> new IllegalStateException("/proc cannot be read"));
  }

  /** Whether this process runs; false if another process now has its id. */
  @JsonIgnore
  public boolean isAlive() {
    return of(pid).filter(this::equals).isPresent();
  }

  /** Returns a handle for sending signals, or empty if the process has exited. */
  Optional<ProcessHandle> handle() {
    return isAlive() ? ProcessHandle.of(pid) : Optional.empty();
  }
}
