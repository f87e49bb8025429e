package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.sink.clickhouse.internal.block.TestBlocks;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.HiddenPassword;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Inserts over TLS, through a proxy that terminates TLS in front of the real engine. */
class TlsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final TableSchema SCHEMA = TableSchema.of(Column.of("id", "String"));

  @TempDir static Path directory;

  private static TestServer server;
  private static FaultyProxy proxy;
  private static ServerCertificate certificate;
  private static ServerCertificate otherName;

  @BeforeAll
  static void start() throws Exception {
    server = new TestServer(STACK.clickHouse());
    server.run(
        "CREATE TABLE $db.t (id String, ingest_block UUID) ENGINE = MergeTree ORDER BY id SETTINGS"
            + " non_replicated_deduplication_window = 10");
    certificate = ServerCertificate.make(directory, "ip:127.0.0.1");
    otherName = ServerCertificate.make(directory, "dns:elsewhere.example");
    proxy = certificate.proxyTo(STACK.clickHouse().port());
  }

  @AfterAll
  static void stop() {
    proxy.close();
    server.close();
  }

  @Test
  void writesOverTls() throws Exception {
    assertThat(insert("by certificate", certificate.certificate().toString()))
        .isEqualTo(new Written());
    assertThat(server.number("SELECT count() FROM $db.t WHERE id = 'by certificate'")).isEqualTo(1);
  }

  @Test
  void rejectsAnUntrustedServer() throws Exception {
    assertMisconfigured("");
    assertMisconfigured(otherName.certificate().toString());
  }

  @Test
  void rejectsACertificateForAnotherName() throws Exception {
    try (FaultyProxy other = otherName.proxyTo(STACK.clickHouse().port())) {
      assertMisconfigured(otherName.certificate().toString(), other.port());
    }
  }

  @Test
  void reportsAMissingCertificateFile() throws Exception {
    QueryFailedException failed = assertMisconfigured("/no/such.pem");

    assertThat(failed).hasStackTraceContaining("/no/such.pem");
  }

  private static QueryFailedException assertMisconfigured(String caCertificate) throws Exception {
    return assertMisconfigured(caCertificate, proxy.port());
  }

  private static QueryFailedException assertMisconfigured(String caCertificate, int port)
      throws Exception {
    try (ServerConnection connection = connection(caCertificate, port)) {
      QueryFailedException failed =
          catchThrowableOfType(
              QueryFailedException.class, () -> connection.query("SELECT 1", Map.of()));
      assertThat(failed).isNotNull();
      assertThat(failed.kind()).as("%s", failed).isEqualTo(FailureKind.MISCONFIGURED);
      return failed;
    }
  }

  private static InsertOutcome insert(String id, String caCertificate) throws Exception {
    try (ServerConnection connection = connection(caCertificate, proxy.port())) {
      return TestBlocks.insert(
          connection, TestBlocks.of(SCHEMA, List.of(id), (value, row) -> row.string("id", value)));
    }
  }

  private static ServerConnection connection(String caCertificate, int port) {
    return new ServerConnection(
        new ConnectionSettings(
            List.of(URI.create("https://127.0.0.1:" + port)),
            EmbeddedClickHouse.WRITER,
            new HiddenPassword(STACK.clickHouse().writerPassword()),
            Duration.ofMinutes(2),
            Map.of(),
            caCertificate),
        new TargetTable(server.database(), "t", SCHEMA, "", null));
  }
}
