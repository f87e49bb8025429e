package dev.hookline.standalone.servers;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reserves TCP ports across the JVMs of one user. A JVM reserves port n by locking byte n of a
 * shared file, so its reservations end when it exits.
 */
final class PortReservations {
  private final Path file;
  private final Set<Integer> claimedPorts = new HashSet<>();
  private @Nullable FileChannel channel;
  private boolean lockingFailed;

  /**
   * Creates reservations that use the given lock file, which is created if missing and stays empty.
   */
  PortReservations(Path file) {
    this.file = file;
  }

  /**
   * Reserves a port until this JVM ends. If file locking fails altogether, the reservation holds
   * only within this JVM.
   *
   * @return false if the port is already reserved, even by this JVM
   */
  synchronized boolean claim(int port) {
    if (claimedPorts.contains(port)) {
      return false;
    }
    boolean claimed = lockingFailed || lock(port);
    if (claimed) {
      claimedPorts.add(port);
    }
    return claimed;
  }

  /** Like {@link #claim}, but also returns true if this JVM has already reserved the port. */
  synchronized boolean reclaim(int port) {
    return claimedPorts.contains(port) || claim(port);
  }

  private boolean lock(int port) {
    try {
      if (channel == null) {
        Files.createDirectories(file.getParent());
        // The channel is never closed, because that would release all of this JVM's locks on the
        // file.
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      }
      return channel.tryLock(port, 1, false) != null;
    } catch (OverlappingFileLockException e) {
      return false; // another instance in this JVM has reserved it
    } catch (IOException e) {
      lockingFailed = true;
      System.err.println("Other JVMs may choose the same ports: " + e);
      return true;
    }
  }
}
