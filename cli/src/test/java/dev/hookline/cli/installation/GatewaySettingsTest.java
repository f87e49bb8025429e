package dev.hookline.cli.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.gateway.Gateway;
import dev.hookline.gateway.GatewayConfig;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewaySettingsTest {

  private static final String YAML =
      """
      listen: 127.0.0.1:0
      admin: 127.0.0.1:0
      kafka: {bootstrapServers: "127.0.0.1:1"}
      organisations: {acme: {secrets: {github: [{value: s, until: "2026-01-01T00:00:00Z"}]}}}
      """;

  @Test
  void statusShowsWhatARunningGatewayMadeOfItsChangedFile(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("gateway.yaml"), YAML);
    Clock clock = Clock.fixed(Instant.parse("2026-03-01T10:00:00Z"), ZoneOffset.UTC);
    try (Gateway gateway =
        Gateway.start(() -> Settings.load(file, GatewayConfig.class, Map.of()), clock)) {
      URI admin = URI.create("http://127.0.0.1:" + gateway.adminPort());

      Files.writeString(file, YAML + "limits: {maxInFlightRequests: 7}");
      awaitProblem(admin, "restart the gateway to apply the change of 'limits'");
      Files.writeString(file, YAML + "limits: {maxInFlightRequests: 0}");
      awaitProblem(
          admin, "keeps those of 2026-03-01T10:00:00Z: " + file + ": limits.maxInFlightRequests");

      assertThat(GatewaySettings.read(admin).lines())
          .containsExactly(
              "secret #1 of acme/github: no match since the gateway started at 2026-03-01T10:00:00Z,"
                  + " ended at 2026-01-01T00:00:00Z");
    }
  }

  private static void awaitProblem(URI admin, String text) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(GatewaySettings.read(admin).problems())
                    .anyMatch(line -> line.contains(text)));
  }
}
