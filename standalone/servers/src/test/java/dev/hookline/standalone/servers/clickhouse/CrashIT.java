package dev.hookline.standalone.servers.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the embedded engine when its process or a client dies, and when it is started twice. */
class CrashIT {
  private static final int ROWS_PER_BLOCK = 500;
  private static final int WRITERS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir static Path directory;
  private static EmbeddedClickHouse server;
  private static RawHttp writer;

  @BeforeAll
  static void start() {
    server = EmbeddedClickHouse.startForTests(directory);
    writer = RawHttp.writer(server);
    writer.ok("CREATE DATABASE crash");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /**
   * Three threads insert blocks until the process is killed. After a restart all acknowledged
   * blocks exist, and each started block is sent again. ClickHouse stores a token before the rows,
   * so a kill can leave a token without rows. The retry of such a block is dropped, and needs
   * another token.
   */
  @Test
  void keepsAcknowledgedBlocksAndDuplicatesNoneAfterAKill() throws Exception {
    writer.ok(
        "CREATE TABLE crash.blocks (block UInt32, row UInt32) ENGINE = MergeTree ORDER BY (block, row)"
            + " SETTINGS non_replicated_deduplication_window = 10000");
    Set<Integer> started = new ConcurrentSkipListSet<>();
    Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
    AtomicBoolean on = new AtomicBoolean(true);
    AtomicInteger next = new AtomicInteger();
    ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
    for (int i = 0; i < WRITERS; i++) {
      writers.execute(
          () -> {
            while (on.get()) {
              int block = next.incrementAndGet();
              started.add(block);
              if (!insert(block)) {
                return;
              }
              acknowledged.add(block);
            }
          });
    }
    await("100 acknowledged blocks").atMost(TIMEOUT).until(() -> acknowledged.size() >= 100);
    server.kill();
    on.set(false);
    writers.shutdown();
    assertThat(writers.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(started.size())
        .as("blocks in flight at the kill")
        .isGreaterThan(acknowledged.size());

    long pid = server.pid();
    String endpoint = server.endpoint();
    server.restart();

    assertThat(server.pid()).isNotEqualTo(pid);
    assertThat(server.endpoint()).isEqualTo(endpoint);
    assertThat(storedBlocks()).containsAll(acknowledged);
    for (int block : started) {
      assertThat(insert(block)).as("retry of block " + block).isTrue();
    }
    Set<Integer> missing = new TreeSet<>(started);
    missing.removeAll(storedBlocks());
    assertThat(missing).as("tokens without rows").doesNotContainAnyElementsOf(acknowledged);
    for (int block : missing) {
      assertThat(insert(block, "again-" + block))
          .as("block " + block + " with another token")
          .isTrue();
    }
    assertThat(writer.ok("SELECT count(), uniqExact(block, row) FROM crash.blocks"))
        .isEqualTo(started.size() * ROWS_PER_BLOCK + "\t" + started.size() * ROWS_PER_BLOCK);
  }

  /** A partial block would use up the token, and the retry of the whole block would be dropped. */
  @Test
  void storesNothingOfATruncatedBody() throws IOException {
    writer.ok("CREATE TABLE crash.cut (id UInt32) ENGINE = MergeTree ORDER BY id");
    String head = "POST /?query=INSERT+INTO+crash.cut+FORMAT+TSV HTTP/1.1\r\nHost: localhost\r\n";
    String chunked = head + "Transfer-Encoding: chunked";
    String rows = "1\n".repeat(0x8000);

    writer.exchange(head + "Content-Length: " + (rows.length() + 2), rows);
    writer.exchange(chunked, "10002\r\n" + rows);
    writer.exchange(chunked, "10000\r\n" + rows + "\r\n");
    assertThat(writer.ok("SELECT count() FROM crash.cut")).isEqualTo("0");

    writer.exchange(chunked, "10000\r\n" + rows + "\r\n0\r\n\r\n");
    assertThat(writer.ok("SELECT count() FROM crash.cut")).isEqualTo("32768");
  }

  @Test
  void shutsDownCleanlyOnSigterm() {
    server.restart(); // closes idle connections, which would force the exit after 5 s
    server.close();
    try {
      assertThat(directory.resolve("data/status")).as("the engine's lock file").doesNotExist();
    } finally {
      server.restart();
    }
  }

  @Test
  void survivesClientsThatBreakTheirConnections() throws IOException {
    for (int i = 0; i < 50; i++) {
      try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
        client.setSoLinger(i % 2 == 0, 0); // every second client resets the connection
        client.getOutputStream().write("GET /".getBytes(StandardCharsets.UTF_8));
      }
      assertThat(writer.ok("SELECT 1")).isEqualTo("1");
    }
    // Wait a moment, because an abort of the engine would not be immediate.
    assertThat(writer.ok("SELECT sleep(1)")).isEqualTo("0");
  }

  @Test
  void exitsIfItCannotListen() throws IOException {
    server.kill();
    try (var other = new ServerSocket(server.port(), 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(server::restart)
          .hasMessageContainingAll("ended with exit code 1", server.log().toString());
      // Check the log file, because the engine logs asynchronously and its stack trace may push
      // this line out of the excerpt in the exception.
      assertThat(server.log())
          .content(StandardCharsets.ISO_8859_1)
          .contains("already in use: 127.0.0.1:" + other.getLocalPort());
    } finally {
      server.restart();
    }
  }

  @Test
  void rejectsASecondProcessOnTheSameData() {
    assertThatThrownBy(() -> EmbeddedClickHouse.startForTests(directory))
        .isInstanceOf(StandaloneException.class)
        .hasStackTraceContaining("Another server instance in same directory is already running");
    assertThat(writer.ok("SELECT 1")).isEqualTo("1");
  }

  @Test
  void namesThePlatformItDoesNotRunOn() {
    assertThatThrownBy(() -> ChdbLibrary.requirePlatform("Mac OS X", "aarch64"))
        .hasMessageContaining("linux-x64 only")
        .hasMessageContaining("docker compose up")
        .hasMessageNotContaining("\n");
  }

  private Set<Integer> storedBlocks() {
    return writer
        .ok("SELECT DISTINCT block FROM crash.blocks")
        .lines()
        .map(Integer::valueOf)
        .collect(Collectors.toSet());
  }

  /** Inserts a block, and returns whether the insert was acknowledged. */
  private boolean insert(int block) {
    return insert(block, "block-" + block);
  }

  private boolean insert(int block, String token) {
    StringBuilder rows = new StringBuilder();
    for (int row = 0; row < ROWS_PER_BLOCK; row++) {
      rows.append(block).append('\t').append(row).append('\n');
    }
    try {
      String insert = "query=INSERT+INTO+crash.blocks+FORMAT+TSV";
      return writer
              .post(rows.toString(), insert, "insert_deduplication_token=" + token)
              .statusCode()
          == 200;
    } catch (UncheckedIOException e) {
      return false;
    }
  }
}
