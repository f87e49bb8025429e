package dev.hookline.metrics.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.ConnectionStore;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.worker.ApiConnection;
import dev.hookline.worker.ScheduledTask;
import dev.hookline.worker.WorkerConfig;
import dev.hookline.worker.WorkerPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsWorkerPluginTest {
  @ParameterizedTest
  @CsvSource({
    "github, import-acme parents-acme",
    "gitlab, import-gitlab-acme",
    "gitea, commits-gitea-acme"
  })
  void eachProviderHasItsTasks(String source, String names, @TempDir Path directory)
      throws IOException {
    Files.writeString(
        directory.resolve("acme." + source + ".yaml"),
        "webhook: {secrets: [s]}\napi: {url: 'https://api.example', token: t}");
    ApiConnection connection =
        ApiConnection.ofFile(
                new ConnectionStore(directory), new ConnectionStore.Key("acme", source))
            .orElseThrow();
    WorkerConfig config =
        WorkerConfig.load(
            Checkout.root().resolve("conf/worker.yaml"),
            Map.of("HOOKLINE_ANALYST_PASSWORD", "unused"));

    assertThat(WorkerPlugin.load().tasksOf(connection, config, () -> {}))
        .map(ScheduledTask::name)
        .containsExactly(names.split(" ", 0));
  }
}
