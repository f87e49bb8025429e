package dev.hookline.standalone.servers;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * The folder of a stack: {@code logs/<part>.log}, {@code pids/<part>.pid}, {@code ports.properties}
 * and a folder for the data of each part.
 *
 * @param root absolute; created with the first file
 */
public record DataDirectory(Path root) {
  private static final Object PORTS_FILE = new Object();

  public DataDirectory {
    root = root.toAbsolutePath().normalize();
  }

  /** The folder for a part's data and configuration. */
  public Path data(String part) {
    return root.resolve(part);
  }

  /** The log file of a part. */
  public Path log(String part) {
    return root.resolve("logs").resolve(part + ".log");
  }

  /** The file for a JVM's stdout and stderr, which only matters if the JVM crashes. */
  public Path output(String part) {
    return root.resolve("logs").resolve(part + ".out");
  }

  /** The file with the process id of a running part. */
  public Path pidFile(String part) {
    return root.resolve("pids").resolve(part + ".pid");
  }

  /**
   * Chooses the port of a part. A free port is stored in the folder and used again at the next
   * start.
   *
   * @param key the name of the port, such as {@code kafka}
   * @param requested the port to use, or 0 for a free one
   * @param setting the setting that chose the port, for the error
   * @throws StandaloneException if the requested port is in use
   */
  public int choosePort(String key, int requested, String setting) {
    if (requested != 0) {
      LoopbackPort.requireFree(requested, key, setting);
      return requested;
    }
    synchronized (PORTS_FILE) {
      try {
        Path file = root.resolve("ports.properties");
        Properties ports = new Properties();
        if (Files.exists(file)) {
          try (Reader in = Files.newBufferedReader(file)) {
            ports.load(in);
          }
        }
        int remembered = Integer.parseInt(ports.getProperty(key, "0"));
        if (remembered != 0 && LoopbackPort.takeAgain(remembered)) {
          return remembered;
        }
        int chosen = LoopbackPort.free();
        ports.setProperty(key, Integer.toString(chosen));
        Files.createDirectories(root);
        try (Writer out = Files.newBufferedWriter(file)) {
          ports.store(out, "Ports chosen at the first start on this folder");
        }
        return chosen;
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read or write the ports in " + root, e);
      }
    }
  }
}
