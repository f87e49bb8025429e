package dev.hookline.standalone.servers.clickhouse.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The file that the engine writes a result to before the response starts. So a failure after some
 * rows becomes an error response, the length is known, and a format's header appears only once.
 */
final class ResultFile implements AutoCloseable {
  private static final String SUFFIX = ".result";

  private final Path path;

  private ResultFile(Path path) {
    this.path = path;
  }

  static ResultFile in(Path folder) {
    return new ResultFile(folder.resolve(UUID.randomUUID() + SUFFIX));
  }

  /** Deletes the files of an earlier process that was killed. */
  static void clear(Path folder) throws IOException {
    Files.createDirectories(folder);
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(f -> f.toString().endsWith(SUFFIX)).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  Path path() {
    return path;
  }

  /** The size in bytes; 0 if the engine wrote no file, as for {@code FORMAT Null}. */
  long size() throws IOException {
    return Files.exists(path) ? Files.size(path) : 0;
  }

  InputStream open() throws IOException {
    return Files.exists(path) ? Files.newInputStream(path) : InputStream.nullInputStream();
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(path);
  }
}
