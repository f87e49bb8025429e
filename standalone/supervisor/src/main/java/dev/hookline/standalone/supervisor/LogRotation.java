package dev.hookline.standalone.supervisor;

import dev.hookline.config.Periodic;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rotates the log files of a stack's processes by copying and then truncating them, because the
 * processes keep their files open. A line that is written between the two steps is lost.
 */
final class LogRotation implements AutoCloseable {
  /**
   * The size at which a file is rotated. It is above the 20 MB at which Kafka and Flink rotate
   * their own logs, so that those are never touched here.
   */
  static final long MAX_BYTES = 25L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(LogRotation.class);
  private static final int COPIES = 3;
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

  /** Starts checking the directory's log files periodically, until {@link #close} is called. */
  LogRotation(Path directory) {
    Periodic.schedule(thread, INTERVAL, () -> rotateLargeFiles(directory));
  }

  static void rotateLargeFiles(Path directory) {
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*.{log,out}")) {
      for (Path log : logs) {
        if (Files.size(log) > MAX_BYTES) {
          rotate(log);
        }
      }
    } catch (NoSuchFileException e) {
      // No process has started yet, or a process is rotating its own log.
    } catch (IOException e) {
      LOG.warn("cannot rotate the logs in {}: {}", directory, e.toString());
    }
  }

  private static void rotate(Path log) throws IOException {
    for (int number = COPIES - 1; number > 0; number--) {
      if (Files.exists(copy(log, number))) {
        Files.move(copy(log, number), copy(log, number + 1), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    Files.copy(log, copy(log, 1));
    Files.writeString(log, "");
  }

  private static Path copy(Path log, int number) {
    return log.resolveSibling(log.getFileName() + "." + number);
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
