package dev.hookline.metrics.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.config.ConnectionStore;
import dev.hookline.factstore.SampledFactCheck;
import dev.hookline.reconciler.api.ApiConnection;
import dev.hookline.task.ScheduledTask;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.worker.ApplicationTasks;
import dev.hookline.worker.WorkerConfig;
import dev.hookline.worker.WorkerPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsTasksTest {
  @ParameterizedTest
  @CsvSource({
    "github, import-acme parents-acme",
    "gitlab, import-gitlab-acme commits-gitlab-acme",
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

    assertThat(tasks().ofConnection().apply(connection))
        .map(ScheduledTask::name)
        .containsExactly(names.split(" ", 0));
  }

  @Test
  void theContinuousAuditChecksTheFacts() {
    assertThat(tasks().auditCheck()).containsInstanceOf(SampledFactCheck.class);
  }

  private static ApplicationTasks tasks() {
    WorkerConfig config =
        WorkerConfig.load(
            Checkout.root().resolve("conf/worker.yaml"),
            Map.of("HOOKLINE_ANALYST_PASSWORD", "unused", "HOOKLINE_WRITER_PASSWORD", "unused"));
    return WorkerPlugin.load().tasks(config.taskContext(() -> {}, () -> FeedPosition.START));
  }
}
