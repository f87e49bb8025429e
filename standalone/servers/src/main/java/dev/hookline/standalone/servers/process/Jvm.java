package dev.hookline.standalone.servers.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command lines and JVM options for the Java processes of a local stack. */
public final class Jvm {
  /** The {@code java} executable of this JVM. */
  public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /**
   * JVM options for a fast start. They disable the optimizing compiler, which halves the CPU time
   * of the start but costs more CPU under heavy load. They also disable bytecode verification,
   * which would make the start a sixth slower.
   */
  private static final String QUICK_START =
      "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

  /**
   * The JVM options that every process needs, including the supervisor. The launcher script has a
   * copy of this list.
   */
  public static final List<String> REQUIRED_OPTIONS =
      List.of(
          "-XX:-UseBASE64Intrinsics", // CVE-2026-114938, before Java 25.0.5.1
          // Kafka does not start in a Turkish locale, where the lower case of I is not i.
          "-Duser.language=en",
          "-Duser.country=US",
          // By default Java starts a process through its program jspawnhelper. After an update of
          // Java, that program is gone or rejects this JVM.
          "-Djdk.lang.Process.launchMechanism=FORK");

  private Jvm() {}

  /**
   * Returns {@link #JAVA}, or the {@code java} on the PATH if a Java update has removed this JVM's
   * executable.
   */
  public static Path installedJava() {
    return Files.isExecutable(JAVA)
        ? JAVA
        : Executables.require(
            "java", JAVA + " is gone. Install Java 25 or newer, and restart the stack");
  }

  /**
   * Returns the JVM options for the Java processes that the supervisor starts. If {@code
   * HOOKLINE_JVM_OPTIONS} is set, as the launcher script does for {@code up}, its options replace
   * {@link #QUICK_START}.
   */
  public static List<String> options() {
    List<String> options =
        new ArrayList<>(List.of("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
    options.addAll(REQUIRED_OPTIONS);
    String configured = System.getenv().getOrDefault("HOOKLINE_JVM_OPTIONS", "").strip();
    options.addAll(List.of((configured.isEmpty() ? QUICK_START : configured).split("\\s+")));
    return options;
  }

  /**
   * The command line of a process whose class path consists of directories of jars.
   *
   * @param initialHeap a size such as {@code 64m}, from which the heap grows on demand
   */
  public static List<String> command(
      String initialHeap, String maxHeap, List<Path> libs, String... mainAndArguments) {
    List<String> command =
        new ArrayList<>(
            List.of(installedJava().toString(), "-Xms" + initialHeap, "-Xmx" + maxHeap));
    command.addAll(options());
    command.add("-cp");
    command.add(String.join(":", libs.stream().map(lib -> lib.toAbsolutePath() + "/*").toList()));
    command.addAll(List.of(mainAndArguments));
    return command;
  }
}
