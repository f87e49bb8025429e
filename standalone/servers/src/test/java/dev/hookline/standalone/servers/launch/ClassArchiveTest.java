package dev.hookline.standalone.servers.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {

  @TempDir private Path lib;
  @TempDir private Path archives;
  private Path recorded;

  @BeforeEach
  void startTheFirstProcess() throws IOException {
    new JarOutputStream(Files.newOutputStream(lib.resolve("a.jar")), new Manifest()).close();
    recorded = Path.of(options().get(0).replace("-XX:DumpLoadedClassList=", ""));
  }

  @Test
  void laterStartsUseAnArchiveUntilAJarChanges() throws IOException {
    Files.writeString(recorded, "java/lang/Object\n@lambda-pr");
    assertThat(options()).singleElement().asString().startsWith("-XX:SharedArchiveFile=");

    Files.setLastModifiedTime(lib.resolve("a.jar"), FileTime.fromMillis(0));
    assertThat(options()).singleElement().asString().startsWith("-XX:DumpLoadedClassList=");
  }

  @Test
  void afterAFailedDumpProcessesStartWithoutAnArchive() throws IOException {
    Files.writeString(recorded, "@no-such-tag\n");
    assertThat(options()).isEmpty();
  }

  private List<String> options() throws IOException {
    return ClassArchive.options(lib, archives, Instant.MAX);
  }
}
