package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tasks run. Without the writer's password, each one fails before its first request. */
class ConnectionTasksTest {

  private static final Path SETTINGS =
      Path.of(System.getProperty("hookline.root"), "conf/worker.yaml");
  private static final String WEBHOOK = "webhook: {secrets: [s], url: 'https://hooks.example'}\n";
  private static final String API = "api: {token: t}\n";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "HOOKLINE_GITHUB_TOKEN, github",
    "HOOKLINE_IMPORT_SECRET, github",
    "HOOKLINE_IMPORT_SECRET_FILE, github",
    "HOOKLINE_GITLAB_TOKEN, gitlab",
    "HOOKLINE_RECONCILE_GITLAB_SECRET, gitlab"
  })
  void aRemovedVariableWarnsUntilItsOrganisationIsConnected(String variable, String provider)
      throws IOException {
    Path connections = Files.createDirectory(directory.resolve("connections"));
    try (ConnectionTasks tasks = tasks(Map.of("HOOKLINE_ORG", "acme", variable, "s"))) {
      assertThat(names(tasks)).isEmpty();
      Files.writeString(connections.resolve("other." + provider + ".yaml"), WEBHOOK + API);
      Path file = Files.writeString(connections.resolve("acme." + provider + ".yaml"), WEBHOOK);
      tasks.runOnce();
      assertThat(tasks.warning()).contains("run 'hookline connect " + provider);

      Files.writeString(file, WEBHOOK + API);
      tasks.runOnce();
      assertThat(tasks.warning()).isEmpty();
    }
  }

  @Test
  void aFileWithTheRemovedKeysLoadsAndWarns() throws IOException {
    String removedKeys = "reconcile: {gitlabSecret: s}\nimports:\n  secret: s\n";
    Path file = directory.resolve("worker.yaml");
    Files.writeString(file, Files.readString(SETTINGS).replace("imports:\n", removedKeys));
    WorkerConfig config = WorkerConfig.load(file, Map.of("HOOKLINE_ANALYST_PASSWORD", "unused"));

    assertThat(RemovedSettings.find(config, Map.of()).warning(Set.of()))
        .startsWith("missed deliveries of github and gitlab are not recovered");
  }

  @Test
  void theTasksFollowTheFiles() throws IOException {
    Path file = Files.createDirectory(directory.resolve("connections")).resolve("acme.gitlab.yaml");
    try (ConnectionTasks tasks = tasks(Map.of())) {
      Files.writeString(file, WEBHOOK);
      assertThat(names(tasks)).isEmpty();
      assertThat(tasks.warning()).isEmpty();

      Files.writeString(file, WEBHOOK + API);
      assertThat(names(tasks)).containsExactly("import-gitlab-acme", "reconcile-gitlab-acme");

      Files.move(file, file.resolveSibling("acme.github.yaml"));
      assertThat(names(tasks)).containsExactly("import-acme", "parents-acme", "reconcile-acme");
    }
  }

  @Test
  void theLinksOfAKubernetesSecretAreOneConnection() throws IOException {
    Path mount = directory.resolve("connections");
    Path version = Files.createDirectories(mount.resolve("..2026_01_01_00_00_00.1"));
    Files.writeString(version.resolve("other.github.yaml"), "webhook: {secrets: [s]}\n" + API);
    Files.createSymbolicLink(mount.resolve("..data"), version.getFileName());
    Files.createSymbolicLink(
        mount.resolve("other.github.yaml"), Path.of("..data/other.github.yaml"));

    try (ConnectionTasks tasks = tasks(Map.of())) {
      assertThat(names(tasks)).containsExactly("import-other", "parents-other");
      List<TaskRunner> runners = tasks.runners().toList();
      tasks.runOnce();
      assertThat(tasks.runners()).containsExactlyInAnyOrderElementsOf(runners);
    }
  }

  private ConnectionTasks tasks(Map<String, String> variables) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("HOOKLINE_ANALYST_PASSWORD", "unused");
    environment.put("HOOKLINE_CONNECTIONS", directory.resolve("connections").toString());
    WorkerConfig config = WorkerConfig.load(SETTINGS, environment);
    return new ConnectionTasks(config, RemovedSettings.find(config, environment), () -> {});
  }

  private static List<String> names(ConnectionTasks tasks) {
    tasks.runOnce();
    return tasks.runners().map(runner -> runner.status().name()).sorted().toList();
  }
}
