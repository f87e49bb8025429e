package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.model.ServiceAlert;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.debian.DebianPackage;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Executables;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's Alertmanager notifies a gateway that is down when alerts fire, and when one ends. */
class AlertmanagerIT extends RunningGateway {

  private static final String PROGRAM = "prometheus-alertmanager";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String CONFIG =
      """
      route: {receiver: pager, group_wait: 0s, group_interval: 1s}
      receivers:
        - name: pager
          webhook_configs:
            - url: %s/webhooks/alertmanager/on-call
              send_resolved: true
              http_config: {authorization: {credentials: "%s"}}
      """;

  private final HttpClient http = HttpClient.newHttpClient();
  private final String address = "127.0.0.1:" + LoopbackPort.free();
  private final Instant start = Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.MILLIS);
  @TempDir private Path folder;

  @Test
  void eachAlertArrivesWithItsOwnTimesAfterAnOutage() throws Exception {
    try (FaultyProxy proxy = FaultyProxy.to(gateway.port());
        ChildProcess alertmanager = startAlertmanager(proxy)) {
      alertmanager.awaitReady(
          "its port", () -> alertmanager.logTail().contains("Listening on"), TIMEOUT);

      proxy.cut();
      post("a", start.plusSeconds(7200));
      post("b", start.plusSeconds(7200));
      passAfterRetries(proxy);
      awaitAlerts("a " + start + " null", "b " + start + " null");

      proxy.cut();
      Instant end = Instant.now().truncatedTo(ChronoUnit.MILLIS);
      post("a", end);
      passAfterRetries(proxy);
      awaitAlerts("a " + start + " " + end, "b " + start + " null");
    }
  }

  private static void passAfterRetries(FaultyProxy proxy) {
    long failures = proxy.connectionsCut();
    await("retries").atMost(TIMEOUT).until(() -> proxy.connectionsCut() >= failures + 3);
    proxy.pass();
  }

  private static void awaitAlerts(String... expected) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(storedAlerts().values()).containsExactlyInAnyOrder(expected));
  }

  /** Describes the highest version of each alert, which is what its table keeps. */
  private static Map<String, String> storedAlerts() {
    WebhookNormalizer normalizer = new WebhookNormalizer(new Lateness(Duration.ofDays(4)));
    Map<String, String> byId = new HashMap<>();
    topic.records(identity -> identity.startsWith("on-call:")).stream()
        .map(record -> (NormalizeResult.Normalized) normalizer.normalize(receivedNow(record), 0, 0))
        .flatMap(normalized -> normalized.event().objects().stream())
        .map(ServiceAlert.class::cast)
        .sorted(Comparator.comparingLong(alert -> alert.origin().version()))
        .forEach(
            alert ->
                byId.put(
                    alert.id(),
                    alert.label("instance") + " " + alert.startedAt() + " " + alert.resolvedAt()));
    return byId;
  }

  /** The gateway's clock stands in the past, and the job believes no time far after a receipt. */
  private static WebhookRecord receivedNow(WebhookRecord record) {
    return new WebhookRecord(
        record.identity(),
        record.hookId(),
        record.deliveryId(),
        record.eventType(),
        record.contentType(),
        Instant.now().truncatedTo(ChronoUnit.MILLIS),
        record.contentHash(),
        record.body());
  }

  /** Reports an alert as Prometheus does. The alert fires until its end. */
  private void post(String instance, Instant end) throws IOException, InterruptedException {
    String body =
        """
        [{"labels": {"alertname": "Down", "instance": "%s"}, "startsAt": "%s", "endsAt": "%s"}]
        """
            .formatted(instance, start, end);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/api/v2/alerts"))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(200);
  }

  private ChildProcess startAlertmanager(FaultyProxy proxy) throws IOException {
    Path config = folder.resolve("alertmanager.yml");
    Files.writeString(config, CONFIG.formatted(proxy.httpUrl(), Configs.NEXT_SECRET.reveal()));
    List<String> command =
        List.of(
            program().toString(),
            "--config.file=" + config,
            "--storage.path=" + folder,
            "--web.listen-address=" + address,
            "--cluster.listen-address=");
    return ChildProcess.builder(PROGRAM, command)
        .workingDirectory(folder)
        .log(folder.resolve("alertmanager.log"))
        .start();
  }

  private Path program() throws IOException {
    Optional<Path> installed = Executables.find(PROGRAM);
    return installed.isPresent() ? installed.get() : relocate(download());
  }

  private static Path download() {
    try {
      return new DebianPackage(PROGRAM, "install it")
          .unpacked(CacheDirectory.path(), System.err::println);
    } catch (MissingPrerequisiteException e) {
      return Assumptions.abort(e.getMessage());
    }
  }

  /**
   * Debian's build reads its templates from /usr/share, and has no flag for that. So a copy of the
   * program gets a relative path of the same length.
   */
  private Path relocate(Path root) throws IOException {
    Files.createSymbolicLink(folder.resolve("_usr"), root.resolve("usr"));
    String bytes = Files.readString(root.resolve("usr/bin/" + PROGRAM), ISO_8859_1);
    Path copy = folder.resolve(PROGRAM);
    Files.writeString(
        copy, bytes.replace("/usr/share/prometheus", "_usr/share/prometheus"), ISO_8859_1);
    return Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwx------"));
  }
}
