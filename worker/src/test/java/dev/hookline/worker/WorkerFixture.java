package dev.hookline.worker;

import static dev.hookline.clients.JsonObjects.object;

import dev.hookline.config.ConnectionStore;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.status.Health;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Starts a worker on ClickHouse alone. */
public abstract class WorkerFixture {
  @RegisterExtension
  protected static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  protected static final Duration TIMEOUT = Duration.ofMinutes(3);

  protected final URI address = URI.create("http://127.0.0.1:" + LoopbackPort.free());

  protected ConnectionStore.Key connect(ConnectionStore store, URI api, String webhookUrl) {
    ConnectionStore.Key key = new ConnectionStore.Key("acme", "github");
    store.write(
        key,
        object(
            "webhook",
            object("secrets", List.of("s"), "url", webhookUrl),
            "api",
            object("url", api, "token", FakeApiServer.TOKEN)));
    return key;
  }

  protected Health readiness() {
    return Health.ofHttp(address, "/readyz");
  }

  protected Worker start(Path directory, String database, String furtherSettings)
      throws IOException {
    EmbeddedClickHouse clickHouse = SERVERS.clickHouse();
    Path file =
        Files.writeString(
            directory.resolve("worker.yaml"),
            """
            listen: %s
            allowedHosts: [worker.example.org]
            kafka: {bootstrapServers: "127.0.0.1:1"}
            flink: http://127.0.0.1:1
            clickhouse: {url: "%s", database: %s, analystPassword: "%s", writerPassword: "%s"}
            reconcile: {interval: 10s}
            backup: {to: "%s/%s", interval: 1min}
            """
                    .formatted(
                        address.getAuthority(),
                        clickHouse.httpUrl(),
                        database,
                        clickHouse.analystPassword(),
                        clickHouse.writerPassword(),
                        clickHouse.backupLocation(),
                        directory.getFileName())
                + furtherSettings);
    WorkerConfig config = WorkerConfig.load(file, Map.of());
    return new Worker(config, Map.of());
  }
}
