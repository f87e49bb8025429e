package dev.hookline.schema.internal;

import dev.hookline.schema.Migration;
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

/** Lists and reads the SQL files in this module's resources. */
public final class SqlFiles {

  private SqlFiles() {}

  /** Returns all migrations of this release, by ascending version. */
  public static List<Migration> migrations() {
    return list("migrations").stream()
        .map(name -> Migration.of(name, read("migrations/" + name)))
        .toList();
  }

  /** Returns all views of this release. Each view follows the views that it reads. */
  public static List<View> views() {
    return View.inDependencyOrder(
        list("views").stream().map(name -> View.of(name, read("views/" + name))).toList());
  }

  /**
   * Lists the SQL files in a resource directory and its subdirectories.
   *
   * @return sorted paths relative to the directory, such as {@code ci/runs.sql} for {@code panels}
   * @throws IllegalStateException if there are none
   */
  public static List<String> list(String directory) {
    // Start from this class, because another jar may have a directory of the same name.
    return list(SqlFiles.class.getProtectionDomain().getCodeSource().getLocation(), directory);
  }

  static List<String> list(URL classPathEntry, String directory) {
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
   * Reads a file.
   *
   * @param path relative to the root of the resources, such as {@code audit/recount.sql}
   * @throws IllegalStateException if there is no such file
   */
  public static String read(String path) {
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
