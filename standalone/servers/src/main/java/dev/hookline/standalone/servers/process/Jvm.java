package dev.hookline.standalone.servers.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How the Java processes of a local stack are started. */
public final class Jvm {
  /** The program that runs this process. */
  public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /**
   * Options for a quick start. Without the optimizing compiler a start takes half the CPU time, but
   * a heavy load takes more. Bytecode verification would add a sixth to the start.
   */
  private static final String QUICK_START =
      "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

  /** The options that every process needs, also a supervisor. The launcher repeats them. */
  public static final List<String> REQUIRED_OPTIONS =
      List.of(
          "-XX:-UseBASE64Intrinsics", // CVE-2026-114938, before Java 17.0.21.1
          // Kafka does not start in a Turkish locale, where the lower case of I is not i.
          "-Duser.language=en",
          "-Duser.country=US",
          // By default Java starts a process through its program jspawnhelper. After an update of
          // Java, that program is gone or rejects this JVM.
          "-Djdk.lang.Process.launchMechanism=FORK");

  private Jvm() {}

  /** Returns {@link #JAVA}. If an update has removed its folder, returns the PATH's Java. */
  public static Path installedJava() {
    return Files.isExecutable(JAVA)
        ? JAVA
        : Executables.require(
            "java", JAVA + " is gone. Install Java 17 or newer, and restart the stack");
  }

  /**
   * The options of every process. HOOKLINE_JVM_OPTIONS replaces the quick-start options. The
   * launcher sets that variable for {@code up}.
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
   * The command line of a process whose class path is a directory of jars.
   *
   * @param initialHeap a size such as {@code 64m}, from which the heap grows on demand
   */
  public static List<String> command(
      String initialHeap, String maxHeap, Path lib, String... mainAndArguments) {
    List<String> command =
        new ArrayList<>(
            List.of(installedJava().toString(), "-Xms" + initialHeap, "-Xmx" + maxHeap));
    command.addAll(options());
    command.addAll(List.of("-cp", lib.toAbsolutePath() + "/*"));
    command.addAll(List.of(mainAndArguments));
    return command;
  }
}
