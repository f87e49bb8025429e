package dev.hookline.standalone.servers;

import dev.hookline.config.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Writes files that only their owner can read. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Writes text as UTF-8, as {@link #write(Path, byte[])} does. */
  public static void write(Path file, String text) {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Creates or replaces the file atomically, using {@link DurableFile#write}.
   *
   * @throws StandaloneException if the file or its directory cannot be written
   */
  public static void write(Path file, byte[] content) {
    try {
      DurableFile.write(file, content);
    } catch (IOException e) {
      throw new StandaloneException("cannot write " + file + ": " + e, e);
    }
  }
}
