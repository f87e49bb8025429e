package dev.hookline.standalone.servers.launch;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.process.BoundedWait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Consumer;

/** Downloads a directory into the cache once, safely across threads and processes. */
public final class CachedDirectory {
  /** How long to wait for another process's download, which can take up to 45 minutes. */
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(50);

  private CachedDirectory() {}

  public interface Download {
    /**
     * Downloads the content.
     *
     * @param work an empty directory, deleted afterwards
     * @return the directory with the content, below {@code work}
     */
    Path into(Path work) throws IOException;
  }

  /**
   * Returns the directory, and downloads it if it is missing. The download is moved into place
   * atomically, so an existing directory is always complete. Only one download per OS user runs at
   * a time; other threads and processes wait for it.
   *
   * @throws StandaloneException if the download fails
   */
  public static Path get(Path directory, Consumer<String> progress, Download download) {
    if (Files.isDirectory(directory)) {
      return directory;
    }
    // A file lock is held by the whole JVM, so it does not exclude other threads.
    synchronized (CachedDirectory.class) {
      Path lock = CacheDirectory.path().resolve("download.lock");
      try {
        Files.createDirectories(lock.getParent());
        Files.createDirectories(directory.getParent());
        try (FileChannel channel =
            FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
          if (!tryLock(channel)) {
            progress.accept("waiting for another download");
            BoundedWait.until("the lock " + lock, LOCK_TIMEOUT, () -> tryLock(channel));
          }
          if (!Files.isDirectory(directory)) {
            create(directory, download);
          }
        }
      } catch (IOException e) {
        throw new StandaloneException("cannot download " + directory + ": " + e, e);
      }
      return directory;
    }
  }

  private static boolean tryLock(FileChannel channel) {
    try {
      return channel.tryLock() != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void create(Path directory, Download download) throws IOException {
    // Deletes what killed downloads left behind. The caller holds the lock, so no download runs.
    try (DirectoryStream<Path> leftovers =
        Files.newDirectoryStream(directory.getParent(), ".download-*")) {
      for (Path unfinished : leftovers) {
        FileTree.delete(unfinished);
      }
    }
    Path work = Files.createTempDirectory(directory.getParent(), ".download-");
    try {
      Files.move(download.into(work), directory, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      FileTree.delete(work);
    }
  }
}
