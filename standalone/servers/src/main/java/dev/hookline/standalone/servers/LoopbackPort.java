package dev.hookline.standalone.servers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses and checks TCP ports on 127.0.0.1.
 *
 * <p>Chosen ports are below the range that the kernel uses for outgoing connections. Otherwise a
 * client that reconnects to a stopped server could get the server's port and connect to itself.
 */
public final class LoopbackPort {
  private static final Path EPHEMERAL_RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
  private static final int MIN_PORT = 12_000;
  private static final int DEFAULT_EPHEMERAL_LOW = 32_768;
  private static final int ATTEMPTS = 200;

  private static final PortReservations CLAIMS =
      new PortReservations(CacheDirectory.path().resolve("ports.lock"));

  private LoopbackPort() {}

  /**
   * Chooses a free port and reserves it until this JVM exits, so that the user's other JVMs do not
   * choose it even while nothing listens on it.
   *
   * @throws StandaloneException if none was found
   */
  public static int free() {
    int highest = Math.max(MIN_PORT + 1_000, ephemeralLow());
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int port = ThreadLocalRandom.current().nextInt(MIN_PORT, highest);
      if (CLAIMS.claim(port) && isFree(port)) {
        return port;
      }
    }
    throw new StandaloneException(
        "no free port on 127.0.0.1 between "
            + MIN_PORT
            + " and "
            + highest
            + ": stop some servers");
  }

  /**
   * Reserves a port that was chosen by an earlier JVM.
   *
   * @return false if it is in use or belongs to another JVM
   */
  static boolean reclaim(int port) {
    return CLAIMS.reclaim(port) && isFree(port);
  }

  /** Whether a server could listen on the port now. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true); // ignore closed connections in TIME_WAIT
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Checks that a port is free.
   *
   * @throws StandaloneException if the port is in use
   */
  public static void requireFree(int port, String component) {
    if (!isFree(port)) {
      throw new StandaloneException(
          String.format(
              "%s cannot listen on 127.0.0.1:%d: the port is in use;"
                  + " stop what holds it or set %s to another port (0 = any free one)",
              component, port, portVariable(component)));
    }
  }

  /** The environment variable that sets a component's port, such as {@code HOOKLINE_KAFKA_PORT}. */
  public static String portVariable(String component) {
    return "HOOKLINE_" + component.toUpperCase(Locale.ROOT) + "_PORT";
  }

  /** The lowest port that the kernel uses for outgoing connections. */
  static int ephemeralLow() {
    try {
      // Files.readString does not work here, because its first read asks for a single byte, and the
      // kernel returns data only for the first read of this file.
      String range = String.join(" ", Files.readAllLines(EPHEMERAL_RANGE));
      return Integer.parseInt(range.trim().split("\\s+", 2)[0]);
    } catch (IOException | NumberFormatException e) {
      return DEFAULT_EPHEMERAL_LOW; // not Linux, or not readable
    }
  }
}
