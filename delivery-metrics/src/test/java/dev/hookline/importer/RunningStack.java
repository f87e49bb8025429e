package dev.hookline.importer;

import static dev.hookline.reconciler.api.ApiFields.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.config.Secret;
import dev.hookline.factstore.FactStore;
import dev.hookline.reconciler.GatewaySender;
import dev.hookline.schema.MigrationSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A client of the stack that {@code hookline up} runs in a data directory. The gateway must be
 * configured with {@link #SECRET}.
 */
final class RunningStack {
  private static final Secret SECRET = new Secret("a-secret-for-the-comparison");
  private static final int MAX_IN_FLIGHT = 32;
  private static final Duration TIMEOUT = Duration.ofHours(2);

  private final Path home;
  private final JsonNode installation;
  private final GatewaySender gateway;
  private final ExecutorService senders = Executors.newFixedThreadPool(MAX_IN_FLIGHT);
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
  private long sent;
  private long stored;

  RunningStack(Path home) throws IOException {
    this.home = home;
    installation = new YAMLMapper().readTree(home.resolve("installation.yaml").toFile());
    gateway =
        new GatewaySender(
            URI.create(text(installation, "/gateway")),
            SECRET,
            Sleeper.SYSTEM,
            System.out::println);
  }

  /** Returns a client for the user writer or analyst. */
  ClickHouseClient clickHouse(String user) throws IOException {
    return new ClickHouseClient(
        URI.create(text(installation, "/clickhouse/url")),
        "hookline_" + user,
        Files.readString(home.resolve("passwords").resolve(user)).strip(),
        MigrationSettings.DEFAULT_DATABASE);
  }

  void send(OutgoingDelivery delivery) {
    inFlight.acquireUninterruptibly();
    sent++;
    senders.execute(
        () -> {
          try {
            gateway.accept(delivery);
          } catch (RuntimeException e) {
            failure.set(e);
          } finally {
            inFlight.release();
          }
        });
  }

  /** Waits until the job has written a row for each delivery. */
  void awaitRows(ClickHouseClient writer) {
    inFlight.acquireUninterruptibly(MAX_IN_FLIGHT);
    inFlight.release(MAX_IN_FLIGHT);
    assertThat(failure).hasValue(null);
    if (stored < sent) {
      String rows =
          "SELECT (SELECT count() FROM normalized_events FINAL) + (SELECT count() FROM rejected_events)";
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(2))
          .until(() -> Long.parseLong(writer.text(rows, "TSV").strip()) >= sent);
      assertThat(writer.text("SELECT reason FROM rejected_events LIMIT 3", "TSV")).isEmpty();
      stored = sent;
    }
  }

  /** Waits until the worker has computed the facts of all rows. */
  void awaitFacts(ClickHouseClient writer) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(5 + sent / 20_000))
        .until(() -> FactStore.differences(writer).isEmpty());
  }

  void close() {
    senders.shutdownNow();
  }
}
