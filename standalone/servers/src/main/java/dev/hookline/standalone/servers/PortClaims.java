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
 * Reserves ports for JVMs. A JVM reserves port n by a lock on byte n of a file that all JVMs of a
 * user share. The lock ends with the JVM.
 */
final class PortClaims {
  private final Path file;
  private final Set<Integer> claimedPorts = new HashSet<>();
  private @Nullable FileChannel channel;
  private boolean lockingFailed;

  /**
   * @param file created if missing; stays empty
   */
  PortClaims(Path file) {
    this.file = file;
  }

  /**
   * Reserves a port until this JVM ends. If the file cannot be locked, two JVMs may get the same
   * port, and the second server reports that it is in use.
   *
   * @return false if it was reserved before, even by this JVM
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

  /** Reserves a port, or returns true if this JVM already has it. */
  synchronized boolean reclaim(int port) {
    return claimedPorts.contains(port) || claim(port);
  }

  private boolean lock(int port) {
    try {
      if (channel == null) {
        Files.createDirectories(file.getParent());
        // Never closed: closing a channel of the file releases all locks of this JVM.
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      }
      return channel.tryLock(port, 1, false) != null;
    } catch (OverlappingFileLockException e) {
      return false; // another object of this JVM has it
    } catch (IOException e) {
      lockingFailed = true;
      System.err.println("Other JVMs may choose the same ports: " + e);
      return true;
    }
  }
}
