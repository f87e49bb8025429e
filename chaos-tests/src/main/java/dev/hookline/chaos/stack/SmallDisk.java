package dev.hookline.chaos.stack;

import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.CommandOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * An in-memory file system that can be filled to its last byte. The process needs permission to
 * mount a tmpfs.
 */
public final class SmallDisk implements AutoCloseable {

  private static final String FILLER = "filler";
  private static final int CHUNK_BYTES = 1 << 20;

  private final Path directory;
  private final Thread onExit = new Thread(this::unmount, "unmount");

  private SmallDisk(Path directory) {
    this.directory = directory;
  }

  /** Mounts a tmpfs over an empty or missing directory. */
  public static SmallDisk mount(Path directory, int mebibytes) throws IOException {
    Files.createDirectories(directory);
    SmallDisk disk = new SmallDisk(directory);
    try {
      disk.run(
          "mount",
          "-t",
          "tmpfs",
          "-o",
          "mode=700,size=" + mebibytes + "m",
          "tmpfs",
          directory.toString());
    } catch (StandaloneException e) {
      throw new IOException(e.getMessage(), e);
    }
    // A mount outlives the process that created it.
    Runtime.getRuntime().addShutdownHook(disk.onExit);
    return disk;
  }

  /** Fills all free space, and returns the number of bytes written. */
  public long fill() {
    byte[] chunk = new byte[CHUNK_BYTES];
    Arrays.fill(chunk, (byte) 1);
    long written = 0;
    try (OutputStream out = Files.newOutputStream(directory.resolve(FILLER))) {
      int length = CHUNK_BYTES;
      while (length > 0) {
        try {
          out.write(chunk, 0, length);
          written += length;
        } catch (IOException full) {
          length /= 2; // fill the last bytes too, so that even a small insert fails
        }
      }
    } catch (IOException e) {
      // Closing a file on a full disk may fail as well.
    }
    return written;
  }

  /** Frees the space that {@link #fill} took. All other files are kept. */
  public void empty() {
    try {
      Files.deleteIfExists(directory.resolve(FILLER));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot free the space in " + directory, e);
    }
  }

  @Override
  public void close() {
    unmount();
    Runtime.getRuntime().removeShutdownHook(onExit);
  }

  private void unmount() {
    run("umount", "--lazy", directory.toString());
  }

  private void run(String... command) {
    CommandOutput.check(directory.getParent(), Duration.ofMinutes(1), List.of(command));
  }
}
