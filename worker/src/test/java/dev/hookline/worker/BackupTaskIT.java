package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class BackupTaskIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  /** The incremental backup is younger than the interval, so that no backup is due. */
  @Test
  void aRestartedWorkerStillWarnsOfAFailedCheck(@TempDir Path directory) throws IOException {
    EmbeddedClickHouse clickHouse = SERVERS.clickHouse();
    Path folder = Path.of(clickHouse.backupLocation()).resolve(directory.getFileName());
    Path chain = folder.resolve("20200101T000000.000Z");
    String recent =
        DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'.000Z'")
            .format(LocalDateTime.now(ZoneOffset.UTC));
    for (String name : new String[] {"20200101T000000.000Z", recent}) {
      Files.writeString(Files.createDirectories(chain.resolve(name)).resolve(".backup"), "index");
    }
    MigratedDatabase database = MigratedDatabase.empty(clickHouse);
    database.run("INSERT INTO started_backups VALUES ('" + recent + "')");
    String settings =
        """
        kafka: {bootstrapServers: "127.0.0.1:1"}
        flink: http://127.0.0.1:1
        clickhouse: {url: "%s", database: %s, analystPassword: unused, writerPassword: "%s"}
        backup: {to: "%s", interval: 1d}
        """
            .formatted(
                clickHouse.httpUrl(),
                database.writer().database(),
                clickHouse.writerPassword(),
                folder);
    Path file = Files.writeString(directory.resolve("worker.yaml"), settings);
    BackupTask task = BackupTask.of(WorkerConfig.load(file, Map.of())).orElseThrow();

    task.runOnce();

    assertThat(task.warning()).contains("a table is damaged");
    assertThat(task.age()).as("the alert must fire").isEmpty();
  }
}
