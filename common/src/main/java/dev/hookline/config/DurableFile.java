package dev.hookline.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes files atomically and syncs them to disk, so that they survive a power cut. */
public final class DurableFile {
  private DurableFile() {}

  /**
   * Creates or replaces a file, which only its owner can read. After a crash at any point, the file
   * has its old or its new content. When the method returns, the new content is on the disk.
   *
   * @throws IOException if the file cannot be written, such as on a full disk, or if another writer
   *     of the same file interferes
   */
  public static void write(Path file, byte[] content) throws IOException {
    write(file, new ByteArrayInputStream(content));
  }

  /** Like {@link #write(Path, byte[])}, for content of any size. */
  public static void write(Path file, InputStream content) throws IOException {
    Path directory = Files.createDirectories(file.toAbsolutePath().getParent());
    String prefix = file.getFileName() + ".next";
    // Deletes the temporary files of killed writers, because they may hold a secret.
    try (DirectoryStream<Path> leftovers =
        Files.newDirectoryStream(
            directory, entry -> entry.getFileName().toString().startsWith(prefix))) {
      for (Path leftover : leftovers) {
        Files.deleteIfExists(leftover);
      }
    }
    Path temporary = Files.createTempFile(directory, prefix, ".tmp"); // mode 0600
    try {
      try (OutputStream out = Files.newOutputStream(temporary, StandardOpenOption.WRITE)) {
        content.transferTo(out);
      }
      sync(temporary);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      sync(directory);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** Waits until a file's content, or a directory's entries, are on the disk. */
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
