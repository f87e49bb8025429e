package dev.hookline.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.config.Settings;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.http.GatewayServer;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.PublishTimeouts;
import dev.hookline.gateway.testing.Admin;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.server.HttpServers;
import dev.hookline.testsupport.junit.RawHttp;
import io.javalin.Javalin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real files and servers. The test runs the checks in place of the timer. */
class SettingsReloaderTest {

  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-03-01T10:00:00Z"), ZoneOffset.UTC);

  /** The bodies are not JSON, so a valid signature gives 400 and the tests need no Kafka. */
  private static final int SIGNED = 400;

  @TempDir private Path directory;
  private KafkaEventPublisher publisher;
  private GatewayServer server;
  private Javalin adminServer;
  private SettingsReloader reloader;
  private ProviderClient sender;
  private Admin admin;
  private int adminPort;

  @BeforeEach
  void start() throws IOException {
    Path file = write("{acme: {secrets: {github: [s3cr3t-a]}}}");
    Supplier<GatewayConfig> load = () -> Settings.load(file, GatewayConfig.class, Map.of());
    GatewayConfig config = load.get();
    GatewayMetrics metrics = new GatewayMetrics();
    ClaimService claims =
        new ClaimService(new InMemoryIdempotencyStore(CLOCK, ClaimTtls.DEFAULT), Optional::empty);
    publisher =
        new KafkaEventPublisher(config.kafka(), PublishTimeouts.within(Duration.ofMinutes(1)));
    server = new GatewayServer(config, claims, publisher, CLOCK, metrics);
    reloader =
        new SettingsReloader(
            config,
            load,
            Optional.of(ConnectionStore.in(directory)),
            server.organisations(),
            CLOCK,
            metrics);
    adminServer = Gateway.adminServer(config, Optional::empty, reloader, metrics);
    sender = new ProviderClient(server.start());
    adminPort = HttpServers.start(adminServer, "admin");
    admin = new Admin(adminPort);
  }

  @AfterEach
  void stop() {
    reloader.close();
    adminServer.stop();
    server.close();
    publisher.close(Duration.ZERO);
  }

  @Test
  void thePublicUrlOfAConnectionIsReportedWithoutARestart() {
    ConnectionStore.writeFile(
        ConnectionStore.in(directory).file(new ConnectionStore.Key("acme", "jira"), "yaml"),
        "webhook: {secrets: [s3cr3t-j], url: 'https://hooks.example.com'}");
    reloader.check();

    assertThat(admin.get("/settings").body())
        .contains(
            "\"acme/jira\":\"https://hooks.example.com\"", "\"listen_url\":\"http://127.0.0.1:")
        .doesNotContain("s3cr3t");
  }

  @Test
  void aRotationShowsWhichSecretMatchedAndExpiresTheOldOne() throws IOException {
    assertThat(send("s3cr3t-a")).isEqualTo(SIGNED);
    String both =
        "{acme: {secrets: {github: [s3cr3t-b, {value: s3cr3t-a, name: old, until: '%s'}]}}}";
    reload(both.formatted("2026-03-01T10:00:01Z"));

    assertThat(lastMatch("old")).as("follows the value").isEqualTo(CLOCK.millis() / 1e3);
    assertThat(lastMatch("#1")).isZero();
    assertThat(List.of(send("s3cr3t-a"), send("s3cr3t-b"))).containsOnly(SIGNED);
    assertThat(lastMatch("#1")).isPositive();
    assertThat(admin.get("/metrics").body() + admin.get("/settings").body())
        .doesNotContain("s3cr3t");

    reload(both.formatted("2026-03-01T11:00:00+01:00"));
    assertThat(send("s3cr3t-a")).isEqualTo(401);

    reload("{other: {secrets: {github: [s3cr3t-b]}}}");
    assertThat(send("s3cr3t-b")).isEqualTo(404);
    assertThat(admin.get("/metrics").body()).doesNotContain("acme");
  }

  @Test
  void invalidSettingsAreRejectedAndTheOldOnesStayUntilTheSecretFileIsComplete()
      throws IOException {
    reload("{acme: {secrets: {github: ['${file:token}']}}}");
    assertThat(admin.get("/settings").body()).contains("github[0]", "token does not exist");
    assertThat(admin.metric("hookline_gateway_settings_rejected", "")).isOne();

    Files.writeString(directory.resolve("token"), "s3c");
    reloader.check();
    assertThat(send("s3cr3t-a")).isEqualTo(SIGNED);

    Files.writeString(directory.resolve("token"), "s3cr3t-${B}");
    reloader.check();
    reloader.check();
    assertThat(List.of(send("s3cr3t-a"), send("s3cr3t-${B}"))).containsExactly(401, SIGNED);
    assertThat(admin.metric("hookline_gateway_settings_rejected", "")).isZero();
  }

  @Test
  void aReloadReportsWhatNeedsARestartAndDoesNotRefillARateLimit() throws IOException {
    String slow = "{acme: {secrets: {github: [s]}, rateLimit: {perSecond: 0.001, burst: 1}}}";
    reload(slow + "\nlimits: {maxInFlightRequests: 7}");
    assertThat(admin.metric("hookline_gateway_settings_restart_needed", "")).isOne();
    assertThat(send("s")).isEqualTo(SIGNED);

    reload(slow);
    assertThat(admin.metric("hookline_gateway_settings_restart_needed", "")).isZero();
    assertThat(send("s")).isEqualTo(429);
  }

  @Test
  void aMissingHashKeyIsReportedOnlyIfASourceNeedsIt() throws IOException {
    assertThat(admin.get("/settings").body()).doesNotContain("hash_key_error");

    reload("{acme: {secrets: {custom-stripe: [s]}, sources: {custom-stripe: {hash: [a]}}}}");

    assertThat(admin.get("/settings").body()).contains("hash_key_error", "hash key is missing");
  }

  @Test
  void aReloadAcceptsAPublicSecretOnlyInADemo() throws IOException {
    String organisations = "{acme: {secrets: {github: [demo-github-secret]}}}";
    reload(organisations);
    assertThat(admin.get("/settings").body()).contains("public secret", "demo: true");
    assertThat(List.of(send("demo-github-secret"), send("s3cr3t-a"))).containsExactly(401, SIGNED);

    reload(organisations + "\ndemo: true");
    assertThat(send("demo-github-secret")).isEqualTo(SIGNED);
  }

  @Test
  void theAdminPortRefusesForeignHostsAndOrigins() throws IOException {
    for (String path : List.of("/settings", "/refusals", "/metrics", "/livez", "/readyz")) {
      assertThat(RawHttp.get(adminPort, path, "Host: admin.example.org")).startsWith("200");
      assertThat(RawHttp.get(adminPort, path, "Host: evil.test")).startsWith("403");
      assertThat(RawHttp.get(adminPort, path, "Host: gateway", "Origin: http://evil.test"))
          .startsWith("403");
    }
  }

  private Path write(String organisations) throws IOException {
    return Files.writeString(
        directory.resolve("gateway.yaml"),
        """
        listen: 127.0.0.1:0
        admin: 127.0.0.1:0
        allowedHosts: [admin.example.org]
        kafka: {bootstrapServers: "127.0.0.1:1"}
        organisations: %s
        """
            .formatted(organisations));
  }

  private void reload(String organisations) throws IOException {
    write(organisations);
    reloader.check();
    reloader.check();
  }

  private int send(String secret) {
    return sender
        .github("push", "text")
        .signed("X-Hub-Signature-256", new Secret(secret))
        .send()
        .status();
  }

  private double lastMatch(String name) {
    return admin.metric(
        "hookline_gateway_secret_last_match_timestamp_seconds", "secret=\"" + name + "\"");
  }
}
