package dev.hookline.clients.clickhouse;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.stream.Stream;

/**
 * A directory of SQL files in a module's resources.
 *
 * @param classPathEntry the module's jar or directory, because several may have a directory of this
 *     name
 * @param directory relative to the root of the resources, such as {@code panels}
 */
public record SqlFiles(URL classPathEntry, String directory) {

  /** Selects the module by any of its classes. */
  public SqlFiles(Class<?> owner, String directory) {
    this(owner.getProtectionDomain().getCodeSource().getLocation(), directory);
  }

  /** Selects the module that has a file at the root of its resources, such as {@code /a.yaml}. */
  public static SqlFiles beside(String resource, String directory) {
    try {
      URL file = SqlFiles.class.getResource(resource);
      URL classPathEntry =
          file.openConnection() instanceof JarURLConnection jar
              ? jar.getJarFileURL()
              : URI.create(file.toString()).resolve(".").toURL();
      return new SqlFiles(classPathEntry, directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Lists the SQL files in the directory and its subdirectories.
   *
   * @return sorted paths relative to the directory, such as {@code ci/jobs.sql}
   * @throws IllegalStateException if there are none
   */
  public List<String> list() {
    String prefix = directory + "/";
    try (Stream<String> paths = paths(classPathEntry)) {
      List<String> files =
          paths
              .filter(path -> path.startsWith(prefix) && path.endsWith(".sql"))
              .map(path -> path.substring(prefix.length()))
              .sorted()
              .toList();
      if (files.isEmpty()) {
        throw new IllegalStateException(classPathEntry + " has no SQL files in " + prefix);
      }
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @SuppressWarnings("StreamResourceLeak") // The caller closes the stream.
  private static Stream<String> paths(URL classPathEntry) throws IOException {
    if (classPathEntry.getPath().endsWith("/")) {
      Path root = Path.of(URI.create(classPathEntry.toString()));
      return Files.walk(root).map(file -> root.relativize(file).toString().replace('\\', '/'));
    }
    // The JVM caches this JarFile and shares it with read(), so it must stay open.
    URL jar = URI.create("jar:" + classPathEntry + "!/").toURL();
    return ((JarURLConnection) jar.openConnection()).getJarFile().stream().map(JarEntry::getName);
  }

  /**
   * Returns the text of one SQL file.
   *
   * @param file relative to the directory
   * @throws IllegalStateException if there is no such file
   */
  public String read(String file) {
    String path = directory + "/" + file;
    try (InputStream in = SqlFiles.class.getResourceAsStream("/" + path)) {
      if (in == null) {
        throw new IllegalStateException("the resource " + path + " is missing in this build");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
