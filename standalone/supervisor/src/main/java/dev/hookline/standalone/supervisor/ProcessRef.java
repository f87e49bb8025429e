package dev.hookline.standalone.supervisor;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A process, identified by its id and its start time (field 22 of {@code /proc/<pid>/stat}),
 * because ids are reused.
 *
 * @param pid the process id
 * @param startTicks clock ticks from the machine's start to the process's
 */
public record ProcessRef(long pid, long startTicks) {
  private static final int STATE_FIELD = 0;
  private static final int START_FIELD = 19;

  /** The running process with this id; empty when there is none, or only a zombie. */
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

  /** A handle for signals; empty when the process has ended. */
  Optional<ProcessHandle> handle() {
    return isAlive() ? ProcessHandle.of(pid) : Optional.empty();
  }
}
