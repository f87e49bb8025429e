package dev.hookline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfFoldersTest {
  @TempDir private Path own;
  @TempDir private Path shipped;

  @Test
  void aFileReplacesTheShippedOneOfItsNameAndTheOthersStay() throws IOException {
    ConfFolders conf = new ConfFolders(own, shipped);
    Path job = Files.createFile(shipped.resolve("job.yaml"));
    Files.createFile(shipped.resolve("worker.yaml"));
    Path worker = Files.createFile(own.resolve("worker.YML"));
    Path misnamed = Files.createFile(own.resolve("job.yaml.txt"));
    Path misplaced = Files.createFile(own.resolve("paid.sql"));

    assertThat(conf.file("worker.yaml")).isEqualTo(worker);
    assertThat(conf.file("job.yaml")).isEqualTo(job);
    assertThat(conf.misnamedFiles()).containsExactly(misnamed, misplaced);
    assertThat(conf.folders("tables"))
        .containsExactly(shipped.resolve("tables"), own.resolve("tables"));

    Files.createFile(own.resolve("worker.yaml"));
    assertThatThrownBy(() -> conf.file("worker.yaml"))
        .hasMessageContainingAll("worker.YML", "worker.yaml");
  }

  @Test
  void aConnectionIsReadWithAnyYamlExtension() throws IOException {
    ConnectionStore store = new ConnectionStore(own);
    ConnectionStore.Key key = new ConnectionStore.Key("acme", "github");
    Files.writeString(own.resolve("acme.github.yml"), "webhook: {secrets: [abc]}");
    Files.createFile(own.resolve("acme.github.lock"));
    Path misnamed = Files.createFile(own.resolve("acme.jira.yaml.txt"));

    assertThat(store.keys()).containsExactly(key);
    assertThat(store.webhook(key)).isPresent();
    assertThat(store.misnamedFiles()).containsExactly(misnamed);

    Files.createFile(own.resolve("acme.github.yaml"));
    assertThatThrownBy(() -> store.requireOneFile(key)).hasMessageContaining("acme.github.yml");
  }
}
