package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.Http;
import dev.hookline.config.ConnectionStore;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.testsupport.junit.RawHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerIT extends WorkerFixture {

  @AutoClose private final FakeApiServer api = new FakeApiServer(Instant.now());

  @Test
  @SuppressWarnings("try")
  void reconcileAndBackupRunWithoutPostgresAndRecoverFromAFailure(@TempDir Path directory)
      throws Exception {
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
    acme.repository("shop").issue(acme.user("ada"), api.now(), "Bug");
    api.hooks.attempt(webhooks.get(0), 503);
    api.sleep(Duration.ofMinutes(11));
    ConnectionStore store = new ConnectionStore(directory.resolve("connections"));
    connect(store, api.url(), "https://hooks.example");
    try (Worker worker = start(directory, "reconciled", "connections: connections")) {
      await()
          .atMost(TIMEOUT)
          .until(
              () ->
                  Http.get(address.resolve("/readyz"), TIMEOUT)
                      .body()
                      .contains("task reconcile-acme is failing"));
      assertThat(Http.get(address.resolve("/metrics"), TIMEOUT).body())
          .contains(
              "{state=\"failing\",task=\"reconcile-acme\"} 1", "{state=\"off\",task=\"rules\"} 1");

      MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse(), "reconciled");
      await().atMost(TIMEOUT).until(() -> readiness().isUp());
      assertThat(api.hooks.requested).contains(webhooks.get(0));
      database.run("INSERT INTO normalized_events (org, event_id) VALUES ('acme', '1')");
      await()
          .atMost(TIMEOUT)
          .until(
              () ->
                  Http.get(address.resolve("/metrics"), TIMEOUT)
                      .body()
                      .contains("hookline_worker_backup_age_seconds "));
    }
  }

  @Test
  @SuppressWarnings("try")
  void foreignHostsAndOriginsAreRefused(@TempDir Path directory) throws Exception {
    try (Worker worker = start(directory, "reconciled", "")) {
      int port = address.getPort();
      for (String path : List.of("/alerts", "/tasks", "/watermark", "/metrics", "/livez")) {
        assertThat(RawHttp.get(port, path, "Host: worker.example.org")).startsWith("200");
        assertThat(RawHttp.get(port, path, "Host: evil.test")).startsWith("403");
        assertThat(RawHttp.get(port, path, "Host: worker", "Origin: http://evil.test"))
            .startsWith("403");
      }
    }
  }
}
