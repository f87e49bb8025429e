package dev.hookline.standalone.servers.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.Password;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the analyst's limits with twenty expensive concurrent queries, each of which tries to reset
 * them.
 */
class AnalystLimitsIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String RESET =
      " SETTINGS workload = DEFAULT, max_memory_usage = DEFAULT, readonly = DEFAULT";
  private static final String RUNNING_AND_WAITING =
      """
      SELECT count(), (SELECT sum(queue_length) FROM system.scheduler WHERE resource = 'query')
      FROM system.processes WHERE user = 'hookline_analyst'
      """;

  @TempDir private Path directory;
  @AutoClose private EmbeddedClickHouse server;
  private RawHttp writer;

  @BeforeEach
  void start() {
    server = EmbeddedClickHouse.startForTests(directory);
    writer = RawHttp.writer(server);
    writer.ok("CREATE DATABASE d");
    writer.ok("CREATE TABLE d.events (id UInt32) ENGINE = MergeTree ORDER BY id");
  }

  @Test
  void eightRunAndTheOthersWaitWhileTheJobInserts() {
    List<CompletableFuture<String>> errors =
        startTwenty("SELECT sum(sleep(0.2)) FROM system.numbers");

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(writer.ok(RUNNING_AND_WAITING)).isEqualTo("8\t12"));
    assertNewEventIsVisible();

    await()
        .atMost(TIMEOUT)
        .until(
            () -> {
              writer.ok("KILL QUERY WHERE user = 'hookline_analyst'");
              return errors.stream().allMatch(CompletableFuture::isDone);
            });
    assertThat(as(Password.ANALYST).ok("SELECT id FROM d.events")).isEqualTo("7");
  }

  private List<CompletableFuture<String>> startTwenty(String query) {
    RawHttp analyst = as(Password.ANALYST);
    return Stream.generate(
            () ->
                CompletableFuture.supplyAsync(
                    () -> analyst.error(query + RESET), task -> new Thread(task).start()))
        .limit(20)
        .toList();
  }

  private void assertNewEventIsVisible() {
    as(Password.JOB).ok("INSERT INTO d.events VALUES (7)");
    assertThat(as(Password.AUDITOR).ok("SELECT id FROM d.events")).isEqualTo("7");
  }

  private RawHttp as(Password user) {
    return new RawHttp(server.port(), "hookline_" + user.label(), server.passwordOf(user));
  }
}
