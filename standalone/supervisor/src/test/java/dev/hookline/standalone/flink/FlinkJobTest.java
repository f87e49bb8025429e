package dev.hookline.standalone.flink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlinkJobTest {

  @TempDir private Path directory;

  private Path jar(Map<String, String> entries) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    entries.forEach(manifest.getMainAttributes()::putValue);
    Path jar = directory.resolve("job.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  @Test
  void theManifestNamesTheJobsMain() throws IOException {
    assertThat(FlinkJob.of(jar(Map.of("Main-Class", "some.Job"))).main()).isEqualTo("some.Job");
  }

  @Test
  void aJarWithoutAMainIsRejected() throws IOException {
    Path jar = jar(Map.of());
    assertThatThrownBy(() -> FlinkJob.of(jar))
        .isInstanceOf(StandaloneException.class)
        .hasMessageContaining(jar.toString())
        .hasMessageContaining("Main-Class");
  }

  @Test
  void aJarThatIsNotThereIsToBeBuilt() {
    Path missing = directory.resolve("missing.jar");
    assertThatThrownBy(() -> FlinkJob.of(missing))
        .isInstanceOf(StandaloneException.class)
        .hasMessageContaining(missing.toString())
        .hasMessageContaining("build it first");
  }
}
