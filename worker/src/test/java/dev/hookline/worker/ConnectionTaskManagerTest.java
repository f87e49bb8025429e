package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which tasks run. Without the writer's password, each one fails before its first request. */
class ConnectionTaskManagerTest {

  private static final Path SETTINGS = Checkout.root().resolve("conf/worker.yaml");
  private static final String WEBHOOK = "webhook: {secrets: [s], url: 'https://hooks.example'}\n";
  private static final String API = "api: {token: t}\n";

  @TempDir private Path directory;

  @Test
  void theTasksFollowTheFiles() throws IOException {
    Path file = Files.createDirectory(directory.resolve("connections")).resolve("acme.gitlab.yaml");
    try (ConnectionTaskManager tasks = tasks()) {
      Files.writeString(file, WEBHOOK);
      assertThat(names(tasks)).isEmpty();
      assertThat(tasks.warning()).isEmpty();

      Files.writeString(file, WEBHOOK + API);
      assertThat(names(tasks)).containsExactly("reconcile-gitlab-acme");

      Files.move(file, file.resolveSibling("acme.github.yaml"));
      assertThat(names(tasks)).containsExactly("reconcile-acme");
    }
  }

  @Test
  void theLinksOfAKubernetesSecretAreOneConnection() throws IOException {
    Path mount = directory.resolve("connections");
    Path version = Files.createDirectories(mount.resolve("..2026_01_01_00_00_00.1"));
    Files.writeString(version.resolve("other.github.yaml"), WEBHOOK + API);
    Files.createSymbolicLink(mount.resolve("..data"), version.getFileName());
    Files.createSymbolicLink(
        mount.resolve("other.github.yaml"), Path.of("..data/other.github.yaml"));

    try (ConnectionTaskManager tasks = tasks()) {
      assertThat(names(tasks)).containsExactly("reconcile-other");
      List<TaskRunner> runners = tasks.runners().toList();
      tasks.runOnce();
      assertThat(tasks.runners()).containsExactlyInAnyOrderElementsOf(runners);
    }
  }

  private ConnectionTaskManager tasks() {
    Map<String, String> environment = new HashMap<>();
    environment.put("HOOKLINE_ANALYST_PASSWORD", "unused");
    environment.put("HOOKLINE_CONNECTIONS", directory.resolve("connections").toString());
    WorkerConfig config = WorkerConfig.load(SETTINGS, environment);
    return new ConnectionTaskManager(config, environment, ApplicationTasks.NONE, () -> {});
  }

  private static List<String> names(ConnectionTaskManager tasks) {
    tasks.runOnce();
    return tasks.runners().map(runner -> runner.status().name()).sorted().toList();
  }
}
