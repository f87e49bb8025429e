package dev.hookline.chaos.hosts;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.PrivateFile;
import dev.hookline.standalone.servers.clickhouse.ChdbLibrary;
import dev.hookline.standalone.servers.debian.DebianPackage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The adjustable wall clock of a simulated host. The host's processes preload libfaketime, which
 * reads an offset from a file and adds it to the real time. As on a real machine, the monotonic
 * clock is not affected.
 */
public final class HostClock {

  private static final String LIBRARY = "usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1";

  private final Path offsetFile;
  private final List<String> variables;

  private HostClock(Path directory, List<String> variables) {
    this.offsetFile = directory.resolve("clock-offset");
    this.variables = variables;
    setOffset(Duration.ZERO);
  }

  /** Returns a clock whose offset from the real time is stored in a file in the given directory. */
  public static HostClock of(Path directory) {
    return new HostClock(directory, List.of());
  }

  /**
   * Returns a clock for the embedded ClickHouse.
   *
   * @param readable the directory for the offset file, which ClickHouse must be able to read from
   *     its sandbox
   */
  public static HostClock ofClickHouse(Path directory, Path readable) {
    String agent = EngineClockAgent.option(directory.resolve("agent.jar"), ChdbLibrary.fetch());
    return new HostClock(readable, List.of("JAVA_TOOL_OPTIONS=" + agent));
  }

  /** Returns the path of libfaketime, and downloads the library if it is not installed. */
  static Path library(Consumer<String> progress) {
    Path installed = Path.of("/", LIBRARY);
    return Files.exists(installed)
        ? installed
        : new DebianPackage("libfaketime", "install libfaketime")
            .unpacked(CacheDirectory.path(), progress)
            .resolve(LIBRARY);
  }

  /**
   * Sets how far this clock is ahead of the real time. The host's running processes see the change
   * within two seconds.
   */
  public void setOffset(Duration offset) {
    PrivateFile.write(offsetFile, "%+d\n".formatted(offset.toSeconds()));
  }

  List<String> commandPrefix() {
    List<String> prefix =
        new ArrayList<>(
            List.of(
                "env",
                "LD_PRELOAD=" + library(line -> {}),
                "FAKETIME_TIMESTAMP_FILE=" + offsetFile,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                // Disables a workaround for older systems that makes every timed wait in a JVM
                // return at once.
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "NO_FAKE_STAT=1"));
    prefix.addAll(variables);
    return prefix;
  }
}
