package dev.hookline.standalone.servers;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file lock that prevents two stacks from using the same directory. The operating system releases
 * it when the process exits.
 */
public final class DirectoryLock implements AutoCloseable {
  private final FileChannel channel;

  private DirectoryLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Takes the lock.
   *
   * @param directory created if missing
   * @throws StandaloneException if another stack has the lock
   */
  public static DirectoryLock take(Path directory) {
    try {
      Files.createDirectories(directory);
      FileChannel channel =
          FileChannel.open(
              directory.resolve("stack.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (!tryLock(channel)) {
        channel.close();
        throw new StandaloneException(
            "another stack runs on "
                + directory
                + ": stop it first or choose another data directory");
      }
      return new DirectoryLock(channel);
    } catch (IOException e) {
      throw new StandaloneException("cannot lock " + directory + ": " + e.getMessage(), e);
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false; // a stack of this process holds the lock
    }
  }

  /** Releases the lock, but leaves the lock file in place. */
  @Override
  public void close() throws IOException {
    channel.close();
  }
}
