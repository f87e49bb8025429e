package dev.hookline.standalone.servers.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The states of processes in /proc. */
public final class ProcessStates {
  private ProcessStates() {}

  /** Whether the process runs. A zombie does not. */
  public static boolean runs(long pid) {
    char state = of(pid);
    return state != 'Z' && state != '-';
  }

  /** The letter of its state; {@code -} when it is gone. */
  static char of(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
      return stat.charAt(stat.lastIndexOf(')') + 2);
    } catch (IOException e) {
      return '-';
    }
  }
}
