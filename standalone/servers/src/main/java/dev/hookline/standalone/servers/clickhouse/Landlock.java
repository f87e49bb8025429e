package dev.hookline.standalone.servers.clickhouse;

import com.sun.jna.Function;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * Sandboxes this process with Landlock, the Linux security module that unprivileged processes can
 * use. This class supports only x64, and the constants are from linux/landlock.h.
 */
final class Landlock {
  private static final NativeLibrary LIBC = NativeLibrary.getInstance("c");
  private static final Function SYSCALL = LIBC.getFunction("syscall");

  private static final long CREATE_RULESET = 444;
  private static final long ADD_RULE = 445;
  private static final long RESTRICT_SELF = 446;
  private static final long QUERY_VERSION = 1;
  private static final long RULE_PATH_BENEATH = 1;
  private static final long RULE_NET_PORT = 2;
  private static final long READ_FILE = 1 << 2;
  private static final long READ_DIRECTORY = 1 << 3;
  private static final long ALL_FILE_ACCESS = (1 << 14) - 1;
  private static final long CONNECT_TCP = 1 << 1;
  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int O_PATH = 0x200000;

  /**
   * The minimum Landlock ABI version (Linux 5.19). Version 1 forbids moving a file to another
   * directory, which ClickHouse needs to do.
   */
  private static final int MIN_VERSION = 2;

  /** The first Landlock ABI version that can restrict TCP connections (Linux 6.7). */
  private static final int MIN_VERSION_FOR_TCP = 4;

  private Landlock() {}

  /**
   * Restricts the calling thread, and the threads that it starts, to the given paths. If the kernel
   * supports it, outgoing TCP connections are also forbidden, except to the given port.
   *
   * @param readable files and directories; missing ones are ignored
   * @return false if the kernel has no Landlock, or only a version that is too old
   */
  static boolean restrict(List<Path> writable, List<Path> readable, OptionalInt port)
      throws IOException {
    long version = SYSCALL.invokeLong(new Object[] {CREATE_RULESET, null, 0L, QUERY_VERSION});
    if (version < MIN_VERSION) {
      return false;
    }
    long[] denied = {ALL_FILE_ACCESS, version < MIN_VERSION_FOR_TCP ? 0 : CONNECT_TCP};
    long ruleset = call("syscall", CREATE_RULESET, denied, 2L * Long.BYTES, 0L);
    if (port.isPresent() && version >= MIN_VERSION_FOR_TCP) {
      call(
          "syscall",
          ADD_RULE,
          ruleset,
          RULE_NET_PORT,
          new long[] {CONNECT_TCP, port.getAsInt()},
          0L);
    }
    for (Path path : writable) {
      allow(ruleset, path, ALL_FILE_ACCESS);
    }
    for (Path path : readable) {
      if (Files.exists(path)) {
        allow(ruleset, path, Files.isDirectory(path) ? READ_FILE | READ_DIRECTORY : READ_FILE);
      }
    }
    call("prctl", PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L);
    call("syscall", RESTRICT_SELF, ruleset, 0L);
    call("close", ruleset);
    return true;
  }

  private static void allow(long ruleset, Path path, long access) throws IOException {
    long descriptor = call("open", path.toString(), O_PATH);
    call("syscall", ADD_RULE, ruleset, RULE_PATH_BENEATH, new long[] {access, descriptor}, 0L);
    call("close", descriptor);
  }

  private static int call(String function, Object... arguments) throws IOException {
    int result = LIBC.getFunction(function).invokeInt(arguments);
    if (result < 0) {
      throw new IOException(
          "Landlock: %s(%s) failed with errno %d"
              .formatted(function, arguments[0], Native.getLastError()));
    }
    return result;
  }
}
