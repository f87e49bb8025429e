package dev.hookline.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseConfig;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the warnings about fsync settings, relying on the test server having them turned off. */
class SyncProbeIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private final EmbeddedClickHouse server = SERVERS.clickHouse();

  @Test
  void namesTheSettingsThatNeitherTheServerNorATableHas() {
    ClickHouseClient writer = client(ClickHouseConfig.WRITER, Password.WRITER, "default");
    ClickHouseClient auditor = client(ClickHouseConfig.AUDITOR, Password.AUDITOR, "unsynced");
    ClickHouseClient denied = client("nobody", Password.ANALYST, "unsynced");
    writer.execute(Sql.of("CREATE DATABASE unsynced"));
    try {
      writer.execute(
          Sql.of(
              "CREATE TABLE unsynced.t (n UInt8) ENGINE = MergeTree ORDER BY n"
                  + " SETTINGS fsync_after_insert = 1, min_rows_to_fsync_after_merge = 10"));
      assertThat(SyncProbe.checkTables(auditor).orElseThrow())
          .contains("lack fsync_part_directory = 1, min_rows_to_fsync_after_merge = 1;");
      assertThat(SyncProbe.checkTables(denied)).as("may not read the settings").isEmpty();

      writer.execute(
          Sql.of(
              "ALTER TABLE unsynced.t MODIFY SETTING fsync_part_directory = true,"
                  + " min_rows_to_fsync_after_merge = 1"));
      assertThat(SyncProbe.checkTables(auditor)).isEmpty();
    } finally {
      writer.execute(Sql.of("DROP DATABASE unsynced"));
    }
  }

  private ClickHouseClient client(String user, Password password, String database) {
    return new ClickHouseClient(
        URI.create(server.httpUrl()), user, server.passwordOf(password), database);
  }
}
