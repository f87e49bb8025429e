package dev.hookline.chaos.hosts;

import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.clickhouse.ChdbLibrary;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Executables;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.servers.redis.RedisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs a JVM in a network namespace of its own, in which it may create {@linkplain Hosts simulated
 * hosts}. The namespace has no connection to the machine's network and no name, so the kernel
 * removes it with its last process.
 */
public final class PrivateNetwork {

  /** The system property that identifies the network namespace of the parent JVM. */
  private static final String OUTER_NAMESPACE = "hookline.outerNetwork";

  private static final String NEEDS =
      "--hosts needs root, and the packages nftables, iproute2 and util-linux";

  /**
   * The commands that set up the new network and mount namespaces. They mount a private /dev/shm,
   * because a killed process leaves libfaketime's files there.
   */
  private static final String SETUP = "mount -t tmpfs tmpfs /dev/shm && ip link set lo up";

  private static final String PROBE =
      SETUP + " && ip link add probe type veth && nft add table ip probe";

  private PrivateNetwork() {}

  /** Returns whether this JVM was started by {@link #command}. */
  public static boolean isEntered() {
    String outer = System.getProperty(OUTER_NAMESPACE);
    return outer != null && !outer.equals(namespaceOf("self"));
  }

  /** Returns why this machine cannot run simulated hosts, or empty if it can. */
  public static Optional<String> unavailableReason() {
    for (String program : List.of("nft", "ip", "unshare", "nsenter")) {
      if (Executables.find(program).isEmpty()) {
        return Optional.of(NEEDS + ": " + program + " is not on the PATH");
      }
    }
    Path temp = Path.of(System.getProperty("java.io.tmpdir"));
    CommandOutput probe = CommandOutput.of(temp, Duration.ofMinutes(1), unshared(PROBE));
    return probe.exitCode() == 0 ? Optional.empty() : Optional.of(NEEDS + ": " + probe.lastLine());
  }

  /**
   * Returns the command that runs a main class in a new network namespace, with this JVM's class
   * path. The stack's programs are downloaded first, because the new JVM has no network access. The
   * new JVM is killed when the thread that started it ends.
   *
   * @throws StandaloneException if this machine cannot run simulated hosts, or a download fails
   */
  public static List<String> command(
      Class<?> main, List<String> arguments, Consumer<String> progress) {
    Optional<String> missing =
        unavailableReason().or(() -> RedisServer.unavailableReason(progress));
    if (missing.isPresent()) {
      throw new MissingPrerequisiteException(missing.get());
    }
    ChdbLibrary.fetch();
    HostClock.library(progress);
    List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "--"));
    command.addAll(unshared(SETUP + " && exec \"$@\""));
    command.addAll(List.of("sh", Jvm.installedJava().toString(), "-Xmx768m"));
    command.addAll(Jvm.options());
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("hookline."))
        .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
    command.add("-D" + OUTER_NAMESPACE + "=" + namespaceOf("self"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(arguments);
    return command;
  }

  private static List<String> unshared(String script) {
    return List.of("unshare", "--net", "--mount", "sh", "-c", script);
  }

  /** Identifies the network namespace of a process, given by its pid or as {@code self}. */
  static String namespaceOf(String process) {
    try {
      return Files.readSymbolicLink(Path.of("/proc", process, "ns/net")).toString();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the network namespace of " + process, e);
    }
  }
}
