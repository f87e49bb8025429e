package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which tasks run. Without the writer's password, each one fails before its first request. */
class ConnectionTasksTest {

  private static final Path SETTINGS =
      Path.of(System.getProperty("hookline.root"), "conf/worker.yaml");
  private static final String WEBHOOK = "webhook: {secrets: [s], url: 'https://hooks.example'}\n";
  private static final String API = "api: {token: t}\n";
  private static final Map<String, String> SECRETS =
      Map.of("HOOKLINE_IMPORT_SECRET", "s", "HOOKLINE_RECONCILE_GITLAB_SECRET", "s");

  private final List<String> off = new ArrayList<>();
  @TempDir private Path directory;

  @Test
  void variablesWithoutSecretsOnlyReconcileGitHub() {
    try (ConnectionTasks tasks = tasks(Map.of())) {
      assertThat(names(tasks)).containsExactly("reconcile");
      assertThat(off).containsExactly("parents", "reconcile-gitlab");
    }
  }

  @Test
  void aFileWithATokenReplacesTheVariablesOfItsOrganisationAndSource() throws IOException {
    try (ConnectionTasks tasks = tasks(SECRETS)) {
      List<String> ofVariables = List.of("parents", "reconcile", "reconcile-gitlab");
      assertThat(names(tasks)).isEqualTo(ofVariables);

      Path file =
          Files.createDirectory(directory.resolve("connections")).resolve("acme.gitlab.yaml");
      Files.writeString(file, WEBHOOK);
      assertThat(names(tasks)).isEqualTo(ofVariables);

      Files.writeString(file, WEBHOOK + API);
      assertThat(names(tasks))
          .containsExactly("import-gitlab-acme", "parents", "reconcile", "reconcile-gitlab-acme");

      Files.move(file, file.resolveSibling("acme.github.yaml"));
      assertThat(names(tasks))
          .containsExactly("import-acme", "parents-acme", "reconcile-acme", "reconcile-gitlab");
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
      assertThat(names(tasks)).containsExactly("import-other", "parents-other", "reconcile");
      List<TaskRunner> runners = tasks.runners().toList();
      tasks.runOnce();
      assertThat(tasks.runners()).containsExactlyInAnyOrderElementsOf(runners);
    }
  }

  private ConnectionTasks tasks(Map<String, String> secrets) {
    Map<String, String> environment = new HashMap<>(secrets);
    environment.put("HOOKLINE_ANALYST_PASSWORD", "unused");
    environment.put("HOOKLINE_CONNECTIONS", directory.resolve("connections").toString());
    environment.put("HOOKLINE_ORG", "acme");
    environment.put("HOOKLINE_GITHUB_TOKEN", "t");
    environment.put("HOOKLINE_GITLAB_TOKEN", "t");
    WorkerConfig config = WorkerConfig.load(SETTINGS, environment);
    List<ApiConnection> variables =
        ApiConnection.ofVariables(
            config, config.loadApis(environment), (name, reason) -> off.add(name));
    return new ConnectionTasks(config, variables, () -> {});
  }

  private static List<String> names(ConnectionTasks tasks) {
    tasks.runOnce();
    return tasks.runners().map(runner -> runner.status().name()).sorted().toList();
  }
}
