package dev.hookline.standalone.servers;

import static java.nio.file.attribute.PosixFilePermissions.asFileAttribute;
import static java.nio.file.attribute.PosixFilePermissions.fromString;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes files that only their owner can read. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Writes text as UTF-8, as {@link #write(Path, byte[])} does. */
  public static void write(Path file, String text) {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Creates or replaces the file atomically, and syncs it to disk. The servers cannot use {@code
   * DurableFile} of the {@code common} module, because the tests of that module start them.
   *
   * @throws StandaloneException if the file or its directory cannot be written
   */
  public static void write(Path file, byte[] content) {
    try {
      Path directory = Files.createDirectories(file.toAbsolutePath().getParent());
      // A killed writer may have left this file, with a secret in it.
      Path next = directory.resolve(file.getFileName() + ".next");
      Files.deleteIfExists(next);
      Files.createFile(next, asFileAttribute(fromString("rw-------")));
      sync(Files.write(next, content, StandardOpenOption.WRITE));
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      sync(directory);
    } catch (IOException e) {
      throw new StandaloneException("cannot write " + file + ": " + e, e);
    }
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
