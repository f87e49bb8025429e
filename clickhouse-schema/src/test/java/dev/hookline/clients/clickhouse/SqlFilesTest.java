package dev.hookline.clients.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlFilesTest {

  private static final List<String> FILES =
      List.of("panels/z.sql", "panels/ci/a.sql", "panels/README.md", "panels-old/b.sql");

  @TempDir private Path directory;

  @Test
  void listsADirectory() throws IOException {
    Path classes = directory.resolve("my classes");
    for (String file : FILES) {
      Files.createDirectories(classes.resolve(file).getParent());
      Files.createFile(classes.resolve(file));
    }
    assertListing(classes.toUri().toURL());
  }

  @Test
  void listsAJarWithoutDirectoryEntries() throws IOException {
    Path jar = directory.resolve("my schema.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String file : FILES) {
        out.putNextEntry(new JarEntry(file));
      }
    }
    assertListing(jar.toUri().toURL());
  }

  private static void assertListing(URL classPathEntry) {
    assertThat(new SqlFiles(classPathEntry, "panels").list()).containsExactly("ci/a.sql", "z.sql");
    assertThatThrownBy(() -> new SqlFiles(classPathEntry, "migrations").list())
        .hasMessageEndingWith("has no SQL files in migrations/");
  }
}
