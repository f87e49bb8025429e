package dev.hookline.standalone.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installations;
import dev.hookline.clients.ExitCode;
import dev.hookline.config.Settings;
import dev.hookline.gateway.Gateway;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.testsupport.junit.StubServer;
import dev.hookline.worker.Worker;
import dev.hookline.worker.WorkerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code status} with a real gateway that has 20 organisations, and a worker without
 * PostgreSQL. Kafka and ClickHouse are down.
 */
@Tag("bulk")
class StatusCommandTest {

  private static final String GATEWAY =
      """
      listen: 127.0.0.1:0
      admin: 127.0.0.1:0
      kafka: {bootstrapServers: "127.0.0.1:1"}
      organisations:
      """
          + IntStream.range(10, 30)
              .mapToObj(
                  i ->
                      "  org-"
                          + i
                          + ": {secrets: {github: [{value: s, until: \"2026-01-01T00:00:00Z\"}]}}\n")
              .collect(Collectors.joining());

  @TempDir private Path home;
  @AutoClose private Gateway gateway;

  @AutoClose
  @SuppressWarnings("UnusedVariable") // only closed
  private Worker worker;

  @AutoClose private StubServer flink;
  private Path gatewayFile;
  private Map<String, String> environment;

  @BeforeEach
  void start() throws Exception {
    gatewayFile = Files.writeString(home.resolve("gateway.yaml"), GATEWAY);
    Clock clock = Clock.fixed(Instant.parse("2026-03-01T10:00:00Z"), ZoneOffset.UTC);
    gateway = Gateway.start(() -> Settings.load(gatewayFile, GatewayConfig.class, Map.of()), clock);
    flink =
        new StubServer()
            .stub("/overview", "{}")
            .stub("/jobs/overview", "{\"jobs\":[{\"jid\":\"j\",\"state\":\"INITIALIZING\"}]}");
    Path connections = Files.createDirectory(home.resolve("invalid-connections"));
    Files.writeString(connections.resolve("acme.github.yaml"), "api: {tokn: t}");
    int port = LoopbackPort.free();
    environment =
        Map.of(
            "HOOKLINE_INSTALLATION",
            Installations.FILE.toString(),
            "HOOKLINE_GATEWAY",
            "http://127.0.0.1:" + gateway.port(),
            "HOOKLINE_ADMIN",
            "http://127.0.0.1:" + gateway.adminPort(),
            "HOOKLINE_FLINK",
            flink.base().toString(),
            "HOOKLINE_KAFKA",
            "127.0.0.1:1",
            "HOOKLINE_CLICKHOUSE",
            "http://127.0.0.1:1",
            "HOOKLINE_WORKER",
            "http://127.0.0.1:" + port,
            "HOOKLINE_WORKER_PORT",
            Integer.toString(port),
            "HOOKLINE_CONNECTIONS",
            connections.toString());
    environment = new HashMap<>(environment);
    environment.put("HOOKLINE_ANALYST_PASSWORD", "unused");
    environment.put("HOOKLINE_WRITER_PASSWORD", "unused");
    WorkerConfig config =
        WorkerConfig.load(Installations.FILE.resolveSibling("worker.yaml"), environment);
    worker = new Worker(config, environment);
  }

  @Test
  void itFitsOnAScreenAndNamesEveryProblem() throws IOException {
    Files.writeString(gatewayFile, GATEWAY + "limits: {maxInFlightRequests: 7}");

    CommandRun run = awaitStatus("restart the gateway to apply the change of 'limits'");

    assertThat(run.exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(run.out())
        .containsSubsequence("COMPONENT", "PIPELINE", "ORGANISATION", "and 16 more", "PROBLEMS")
        .containsPattern("gateway +up")
        .containsPattern("flink +up")
        .contains(
            "INITIALIZING, lag unknown",
            "off: rules",
            "admin is not ready",
            "kafka is down",
            "clickhouse is down",
            "job is not ready: the job is INITIALIZING",
            "tokn");
    assertThat(run.out().substring(0, run.out().indexOf("\nPROBLEMS")).lines())
        .hasSizeLessThan(24)
        .allMatch(line -> line.length() <= 80);
  }

  @Test
  void allListsEverySecret() throws IOException {
    Files.writeString(gatewayFile, GATEWAY + "limits: {maxInFlightRequests: 0}");

    CommandRun run =
        awaitStatus(
            "keeps those of 2026-03-01T10:00:00Z: " + gatewayFile + ": limits.maxInFlightRequests",
            "--all",
            "--json");

    assertThat(run.err())
        .contains(
            "secret #1 of org-29/github: no match since the gateway started at 2026-03-01T10:00:00Z, expired at 2026-01-01T00:00:00Z");
    assertThat(run.json().path("parts").findValuesAsText("state"))
        .containsExactly("up", "not ready", "down", "up", "down", "not ready");
    assertThat(run.json().path("lag_records").isNull()).isTrue();
  }

  private CommandRun awaitStatus(String expected, String... options) {
    String[] arguments =
        Stream.concat(Stream.of("status"), Stream.of(options)).toArray(String[]::new);
    return await()
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> CommandRun.of(home, environment, arguments), run -> run.out().contains(expected));
  }
}
