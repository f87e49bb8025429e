package dev.hookline.chaos.hosts;

import dev.hookline.standalone.servers.CloseInReverse;
import dev.hookline.standalone.servers.Host;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Executables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Simulates a separate host for each process of a stack, by running the process in its own network
 * namespace. All traffic between hosts is routed through the chaos suite's {@link PrivateNetwork},
 * where a {@link NetworkPartition} can drop it. All hosts share the file system.
 *
 * <p>The namespaces are anonymous. Each is kept alive by an idle child process, its keeper, so it
 * disappears when this JVM ends, even after a crash.
 */
public final class Hosts implements AutoCloseable {

  /** The address at which all hosts reach the suite and its proxies. */
  public static final String SUITE_ADDRESS = "10.77.0.1";

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final String START_ROUTER =
      "echo 1 >/proc/sys/net/ipv4/ip_forward; ip address replace " + SUITE_ADDRESS + " dev lo";

  /**
   * The script that connects a host to the router, formatted with the host's number and the pid of
   * its keeper process. It sets no default route, so DNS lookups fail at once.
   */
  private static final String CONNECT =
      """
      ip link add host%1$d type veth peer name eth0 netns %2$d
      ip address add 10.77.%1$d.1/24 dev host%1$d
      ip link set host%1$d up
      nsenter --net=/proc/%2$d/ns/net ip -batch - <<END
      link set lo up
      address add 10.77.%1$d.2/24 dev eth0
      link set eth0 up
      route add 10.77.0.0/16 via 10.77.%1$d.1
      END
      """;

  private final Path directory;
  private final List<String> names;
  private final Map<String, HostClock> clocks;
  private final Map<String, ChildProcess> keepers = new ConcurrentHashMap<>();
  private final Map<String, NetworkPartition> isolations = new ConcurrentHashMap<>();

  private Hosts(Path directory, List<String> names, Map<String, HostClock> clocks) {
    this.directory = directory;
    this.names = List.copyOf(names);
    this.clocks = Map.copyOf(clocks);
  }

  /**
   * Creates the hosts. This JVM must run in a {@link PrivateNetwork}.
   *
   * @param names the name of each host's process
   * @param clocks adjustable clocks by host name, only for the hosts that need one, because such a
   *     clock is slower to read
   */
  public static Hosts create(Path directory, List<String> names, Map<String, HostClock> clocks) {
    if (!PrivateNetwork.isEntered()) {
      throw new IllegalStateException("hosts would change the network of this machine");
    }
    Hosts hosts = new Hosts(directory, names, clocks);
    try {
      names.forEach(hosts::add);
      hosts.shell(START_ROUTER);
      return hosts;
    } catch (RuntimeException e) {
      CloseInReverse.after(e, List.of(hosts));
      throw e;
    }
  }

  private void add(String name) {
    ChildProcess keeper =
        ChildProcess.builder("host " + name, List.of("unshare", "--net", "sleep", "infinity"))
            .log(directory.resolve("hosts.log"))
            .start();
    String pid = Long.toString(keeper.pid());
    try {
      keeper.awaitReady(
          "its namespace",
          () -> !PrivateNetwork.namespaceOf(pid).equals(PrivateNetwork.namespaceOf("self")),
          TIMEOUT);
      shell(CONNECT.formatted(number(name), keeper.pid()));
    } catch (RuntimeException e) {
      keeper.kill();
      throw e;
    }
    keepers.put(name, keeper);
  }

  private void remove(String name) {
    try {
      // The kernel would keep the link until the namespace's last connection has timed out.
      shell("ip link delete host" + number(name));
    } finally {
      keepers.remove(name).kill();
    }
  }

  private int number(String name) {
    return names.indexOf(name) + 1;
  }

  private void shell(String script) {
    CommandOutput.check(directory, TIMEOUT, List.of("sh", "-ec", script));
  }

  /** Returns the host of a process, or the suite's own host if the process has no separate one. */
  public Host host(String name) {
    return names.contains(name)
        ? new Host("10.77." + number(name) + ".2", program -> command(name, program))
        : Host.LOCAL;
  }

  private List<String> command(String name, List<String> program) {
    List<String> command = new ArrayList<>();
    command.add(Executables.require("nsenter", "install util-linux").toString());
    command.add("--net=/proc/" + keepers.get(name).pid() + "/ns/net");
    if (clocks.containsKey(name)) {
      command.addAll(clocks.get(name).commandPrefix());
    }
    command.addAll(program);
    return command;
  }

  /** Returns a host's adjustable clock. The clock must have been passed to {@link #create}. */
  public HostClock clock(String name) {
    return Objects.requireNonNull(clocks.get(name), name + " has the machine's clock");
  }

  /**
   * Simulates a reboot by recreating a host's namespace, which discards its TCP connections. The
   * host's process must be dead.
   */
  public void reboot(String name) {
    remove(name);
    add(name);
  }

  /** Drops all packets between a host and some others. */
  public NetworkPartition partition(String name, List<String> others) {
    List<String> addresses = others.stream().map(other -> host(other).address()).toList();
    return NetworkPartition.between(directory, host(name).address(), addresses);
  }

  /** Drops all packets to and from a host. */
  public NetworkPartition isolate(String name) {
    NetworkPartition partition =
        NetworkPartition.between(directory, host(name).address(), List.of("0.0.0.0/0"));
    isolations.put(name, partition);
    return partition;
  }

  /** Returns whether a host is isolated, and has been for at least this long. */
  public boolean isIsolatedFor(String name, Duration duration) {
    return isolations.containsKey(name) && isolations.get(name).existsFor(duration);
  }

  @Override
  public void close() {
    CloseInReverse.all(
        keepers.keySet().stream().<AutoCloseable>map(name -> () -> remove(name)).toList());
  }
}
