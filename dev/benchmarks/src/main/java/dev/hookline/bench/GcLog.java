package dev.hookline.bench;

import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The log of another JVM's garbage collections. */
public record GcLog(Path file) {

  private static final Pattern HEAP_AFTER = Pattern.compile("M->(\\d+)M");

  /** Makes a running JVM log its garbage collections into a file. */
  public static GcLog start(long pid, Path file) {
    String jcmd = Jvm.JAVA.resolveSibling("jcmd").toString();
    List<String> command = List.of(jcmd, Long.toString(pid), "VM.log", "what=gc", "output=" + file);
    CommandOutput.check(file.getParent(), Duration.ofMinutes(1), command);
    if (!Files.exists(file)) {
      throw HooklineException.error(jcmd + " did not start " + file);
    }
    return new GcLog(file);
  }

  /**
   * Returns the most heap that was still in use after any garbage collection, in MiB, or empty if
   * no collection was logged. This is only an upper bound on the live data, because a young
   * collection leaves garbage in the old generation.
   */
  public OptionalLong peakMebibytes() throws IOException {
    return HEAP_AFTER
        .matcher(Files.readString(file))
        .results()
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .max();
  }
}
