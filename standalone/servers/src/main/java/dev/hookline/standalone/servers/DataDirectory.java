package dev.hookline.standalone.servers;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The layout of a stack's data directory. It contains {@code logs/<component>.log}, {@code
 * pids/<component>.pid}, {@code ports.properties}, {@code passwords/}, and a subdirectory for each
 * component's data.
 *
 * @param root the directory's path; it is created when the first file is written
 * @param hosts maps a component's name to the host that it runs on
 */
public record DataDirectory(Path root, Function<String, Host> hosts) {
  private static final Object PORTS_FILE_LOCK = new Object();
  private static final int STICKY_BIT = 1 << 9;

  /**
   * Characters that the path must not contain, because they are separators, quotes or wildcards in
   * the settings of Kafka, Flink, Redis, ClickHouse or Log4j.
   */
  private static final Pattern UNUSABLE = Pattern.compile("[,:|'\"\\\\%*?{}\\p{Cntrl}]");

  public DataDirectory {
    root = root.toAbsolutePath().normalize();
  }

  /**
   * Creates the layout for a stack whose components all run on this machine's loopback interface.
   */
  public DataDirectory(Path root) {
    this(root, component -> Host.LOCAL);
  }

  /** The host on which a component runs. */
  public Host host(String component) {
    return hosts.apply(component);
  }

  /**
   * Creates the directory, and makes it accessible only to its owner.
   *
   * @throws StandaloneException if it is a shared directory such as {@code /tmp}, if another user
   *     owns it, or if the servers cannot use its path
   */
  public void makePrivate() {
    Matcher unusable = UNUSABLE.matcher(root.toString());
    if (unusable.find()) {
      throw new StandaloneException(
          "the servers cannot use the '%s' in %s: set HOOKLINE_HOME to a path without it"
              .formatted(unusable.group(), root));
    }
    try {
      Files.createDirectories(root);
      if (((int) Files.getAttribute(root, "unix:mode") & STICKY_BIT) != 0) {
        throw new StandaloneException(
            root + " is shared with other users: set HOOKLINE_HOME to a directory of its own");
      }
      Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      throw new StandaloneException(
          "cannot use %s (%s): set HOOKLINE_HOME to a directory that you own".formatted(root, e),
          e);
    }
  }

  /** The directory for a component's data and configuration. */
  public Path data(String component) {
    return root.resolve(component);
  }

  /**
   * Returns the default directory for backups. It is outside ClickHouse's directory, so that the
   * backups survive if that directory is lost.
   */
  public Path backups() {
    return root.resolve("backups");
  }

  public Path log(String component) {
    return root.resolve("logs").resolve(component + ".log");
  }

  /** The file for a JVM's stdout and stderr. Look there if the JVM crashes. */
  public Path output(String component) {
    return root.resolve("logs").resolve(component + ".out");
  }

  /** The file with the process id of a running component. */
  public Path pidFile(String component) {
    return root.resolve("pids").resolve(component + ".pid");
  }

  /**
   * Chooses the port of a component. A port that is chosen automatically is stored in the data
   * directory, and reused at the next start if it is still free.
   *
   * @param key the name of the port, such as {@code kafka}
   * @param requested the port to use, or 0 for a free one
   * @throws StandaloneException if the requested port is in use
   */
  public int choosePort(String key, int requested) {
    if (requested != 0) {
      LoopbackPort.requireFree(requested, key);
      return requested;
    }
    synchronized (PORTS_FILE_LOCK) {
      try {
        Properties ports = readPorts();
        int storedPort = Integer.parseInt(ports.getProperty(key, "0"));
        if (storedPort != 0 && LoopbackPort.reclaim(storedPort)) {
          return storedPort;
        }
        int freePort = LoopbackPort.free();
        ports.setProperty(key, Integer.toString(freePort));
        Writer text = new StringWriter();
        ports.store(text, "Ports chosen at the first start in this directory");
        PrivateFile.write(portsFile(), text.toString());
        return freePort;
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write the ports in " + root, e);
      }
    }
  }

  /**
   * Checks that the port stored by an earlier start is free. Call it first if the port must not
   * change, because {@link #choosePort} silently replaces a stored port that is in use.
   *
   * @throws StandaloneException if the port is in use
   */
  public void requireStoredPortFree(String key) {
    synchronized (PORTS_FILE_LOCK) {
      String stored = readPorts().getProperty(key);
      if (stored != null) {
        LoopbackPort.requireFree(Integer.parseInt(stored), key);
      }
    }
  }

  private Properties readPorts() {
    Properties ports = new Properties();
    if (Files.exists(portsFile())) {
      try (Reader in = Files.newBufferedReader(portsFile())) {
        ports.load(in);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read " + portsFile(), e);
      }
    }
    return ports;
  }

  private Path portsFile() {
    return root.resolve("ports.properties");
  }
}
