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
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
      // The second field is the program's name in parentheses, which may contain spaces.
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return fields[STATE_FIELD].equals("Z")
          ? Optional.empty()
          : Optional.of(new ProcessRef(pid, Long.parseLong(fields[START_FIELD])));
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
