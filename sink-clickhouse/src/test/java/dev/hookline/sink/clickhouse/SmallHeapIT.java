package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.FaultyProxy;
import dev.hookline.testsupport.proxy.RequestHold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The memory for uncommitted blocks is bounded for any input. */
class SmallHeapIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final int ROWS = 100;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration STUCK = Duration.ofSeconds(20);

  /**
   * While a commit is stuck the sink still accepts rows, which need memory in addition to the
   * blocks.
   */
  @Test
  void rowsOf1MibFitIntoAHeapOf320MbWhileACommitIsStuck(@TempDir Path directory)
      throws IOException {
    try (TestServer server = new TestServer(STACK.clickHouse());
        FaultyProxy proxy = FaultyProxy.to(STACK.clickHouse().port())) {
      ExactTable table = ExactTable.create(server, "large_rows");
      RequestHold inserts = proxy.hold("insert_deduplication_token");
      try (ChildProcess job = start(proxy.httpUrl(), table, directory)) {
        await("a commit of each subtask").atMost(TIMEOUT).until(() -> inserts.held() >= 2);
        // On a slow machine all rows may have been accepted before the first commit.
        long more = Math.min(ROWS, accepted(job) + 4);
        // The next checkpoint may come before them. Then they wait for the commit as well.
        await("more rows, or a commit that has been stuck for long")
            .atMost(TIMEOUT)
            .until(() -> accepted(job) >= more || inserts.waitingCount(STUCK) == 0);
        assertThat(job.isAlive()).as("%s", job.logTail()).isTrue();
        inserts.release();
        assertThat(job.awaitExit(TIMEOUT)).as("the job ends").isTrue();
        assertThat(job.exitCode()).as("%s", job.logTail()).isZero();
      }
      table.assertExact(ROWS);
      assertThat(table.number("SELECT min(length(p)) FROM $t")).isEqualTo(1 << 20);
    }
  }

  private static long accepted(ChildProcess job) throws IOException {
    try (Stream<String> lines = Files.lines(job.log())) {
      return lines.filter(line -> line.startsWith(LargeRowsJob.ACCEPTED)).count();
    }
  }

  private static ChildProcess start(String url, ExactTable table, Path directory) {
    EmbeddedClickHouse engine = STACK.clickHouse();
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx320m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError",
            "-cp",
            System.getProperty("java.class.path"),
            LargeRowsJob.class.getName(),
            url,
            EmbeddedClickHouse.WRITER,
            engine.writerPassword(),
            table.database(),
            table.name(),
            Integer.toString(ROWS),
            directory.resolve("checkpoints").toString());
    return ChildProcess.builder("large-rows", command)
        .log(directory.resolve("job.log"))
        .pidFile(directory.resolve("job.pid"))
        .start();
  }
}
