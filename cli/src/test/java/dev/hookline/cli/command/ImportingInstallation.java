package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hookline.audit.AuditedLog;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.maintenance.recovery.JobControl;
import dev.hookline.maintenance.recovery.Recovery;
import dev.hookline.maintenance.recovery.RecoveryResult;
import dev.hookline.provider.EventLoader;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.PathTree;
import dev.hookline.standalone.servers.Password;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A base class for command tests, with an installation whose fake gateway writes each event
 * straight to ClickHouse.
 */
public abstract class ImportingInstallation extends AuditedLog {
  protected final Map<String, String> environment = new HashMap<>();

  @TempDir protected Path home;
  protected HttpServer gateway;
  protected Installation installation;

  @BeforeEach
  protected void install() throws IOException {
    gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    gateway.createContext("/", this::store);
    gateway.start();
    Files.writeString(home.resolve("gateway.yaml"), "organisations: {}");
    Files.writeString(
        home.resolve("installation.yaml"),
        """
        gateway: http://127.0.0.1:%d
        gatewayConfig: gateway.yaml
        admin: http://127.0.0.1:1
        flink: %s
        kafka: {bootstrapServers: "%s"}
        clickhouse: {url: "%s", database: %s, analystPassword: "%s", auditorPassword: "%s", writerPassword: "%s"}
        backup: {to: "%s/%s"}
        erasure: {directory: erasures}
        """
            .formatted(
                gateway.getAddress().getPort(),
                flinkAddress(),
                STACK.kafka().bootstrapServers(),
                STACK.clickHouse().httpUrl(),
                DATABASE,
                STACK.clickHouse().analystPassword(),
                STACK.clickHouse().passwordOf(Password.AUDITOR),
                STACK.clickHouse().writerPassword(),
                STACK.clickHouse().backupLocation(),
                UUID.randomUUID()));
    installation = Installation.load(home.resolve("installation.yaml"), Map.of());
  }

  @AfterEach
  protected void stop() {
    gateway.stop(0);
  }

  /** Stands in for the gateway and the job by normalizing and storing a posted event. */
  private void store(HttpExchange exchange) throws IOException {
    try (exchange) {
      var headers = exchange.getRequestHeaders();
      byte[] body = exchange.getRequestBody().readAllBytes();
      boolean isGit = exchange.getRequestURI().getPath().contains("/git/");
      new EventLoader()
          .add(
              EventLoader.normalize(
                  isGit
                      ? new EventIdentity("acme", "git", headers.getFirst("X-Request-Id"))
                      : new EventIdentity("acme", "github", headers.getFirst("X-GitHub-Delivery")),
                  isGit
                      ? FieldReader.read(ContentType.JSON, body, PathTree.of(List.of("type")))
                          .string("type")
                      : headers.getFirst("X-GitHub-Event"),
                  body,
                  Instant.now()))
          .flush(this::lines);
      exchange.sendResponseHeaders(202, -1);
    }
  }

  protected List<String> lines(String sql) {
    return installation.requireWriter().text(sql, "TSV").lines().toList();
  }

  protected String hookline(String... arguments) {
    environment.put("HOOKLINE_INSTALLATION", home.resolve("installation.yaml").toString());
    CommandRun run = CommandRun.of(home, environment, arguments);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    return run.out();
  }

  /** Erases Abbott, the author of the events of {@link AuditedLog}. */
  protected void erase() {
    hookline("erase", "abbott", "--yes");
    assertThat(tablesWithTheName()).isEmpty();
  }

  /** Returns the tables that still contain the erased name in any column. */
  protected List<String> tablesWithTheName() {
    return lines(
        lines(
                "SELECT name FROM system.tables WHERE database = currentDatabase() AND engine NOT LIKE '%View'")
            .stream()
            .map(
                "SELECT DISTINCT '%1$s' FROM %1$s WHERE toString(tuple(*)) ILIKE '%%abbott%%'"
                    ::formatted)
            .collect(Collectors.joining(" UNION ALL ")));
  }

  RecoveryResult recover(Runnable restore, Consumer<String> output) throws InterruptedException {
    try (ErasureService erasures = installation.erasures()) {
      return new Recovery(
              installation.connections(),
              installation.requireWriter(),
              erasures,
              new JobWithNothingToWrite(),
              TIMEOUT,
              output::accept)
          .run(restore, output, events -> {});
    }
  }

  /**
   * A fake job that only commits its offsets, because ClickHouse already has a row for every
   * record.
   */
  private static final class JobWithNothingToWrite implements JobControl {
    @Override
    public void stop() {}

    @Override
    public void startWithoutState() {
      assertThatCode(() -> commit(5, 2)).doesNotThrowAnyException();
    }
  }
}
