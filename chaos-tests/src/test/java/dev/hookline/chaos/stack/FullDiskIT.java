package dev.hookline.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hookline.chaos.tables.EventSchema;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.jobs.JobConfig;
import dev.hookline.jobs.bootstrap.ClickHouseState;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.objects.RowBinary;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the embedded ClickHouse while another program fills the disk during inserts. The engine
 * checks only for 1 MiB of free space before it writes a block, and reports success even if the
 * write then fails.
 */
class FullDiskIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int DISK_MIB = 512;

  /** The space to leave free, which is slightly more than the 1 MiB that the engine checks for. */
  private static final int FREE_BYTES = (1 << 20) + (200 << 10);

  private static final int BLOCKS = 15;

  @TempDir private Path temp;
  private Path directory;
  private SmallDisk disk;
  private EmbeddedClickHouse server;
  private ClickHouseClient writer;

  @BeforeEach
  void start() {
    directory = temp.resolve("disk");
    try {
      disk = SmallDisk.mount(directory, DISK_MIB);
    } catch (IOException e) {
      System.err.println("Skipped: FullDiskIT: nothing can be mounted here: " + e.getMessage());
      assumeTrue(false, "nothing can be mounted here");
    }
    server = EmbeddedClickHouse.startForTests(directory);
    MigrationSettings settings =
        MigrationSettings.of(
            URI.create(server.httpUrl()),
            EmbeddedClickHouse.WRITER,
            server.writerPassword(),
            server.analystPassword());
    EventSchema.migrate(settings);
    writer =
        new ClickHouseClient(
            URI.create(server.httpUrl()),
            EmbeddedClickHouse.WRITER,
            server.writerPassword(),
            MigrationSettings.DEFAULT_DATABASE);
    writer.text("SYSTEM STOP MERGES", "TSV"); // they would lose rows that are there
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
    if (disk != null) {
      disk.close();
    }
  }

  @Test
  void rejectsInsertsWithoutSpaceAndLosesNoneAtARestart() throws Exception {
    List<UUID> accepted = new ArrayList<>();
    List<UUID> rejected = new ArrayList<>();
    Path base = directory.resolve("others");
    fill(base, Files.getFileStore(directory).getUsableSpace() - FREE_BYTES);
    AtomicBoolean stop = new AtomicBoolean();
    Thread other = new Thread(() -> fillAndFreeRepeatedly(stop), "others");
    other.start();
    try {
      for (int i = 0; i < BLOCKS; i++) {
        UUID block = UUID.randomUUID();
        (insert(block) ? accepted : rejected).add(block);
      }
    } finally {
      stop.set(true);
      other.join();
      Files.delete(base);
    }
    assertThat(accepted).as("blocks that were accepted without space").isEmpty();

    for (UUID block : rejected) {
      await("the block to be accepted").atMost(TIMEOUT).until(() -> insert(block));
    }
    server.restart();
    assertThat(count("normalized_events FINAL")).isEqualTo(BLOCKS);
    assertThat(count("(SELECT DISTINCT ingest_block FROM normalized_events)")).isEqualTo(BLOCKS);
  }

  /** The supervisor relies on this when it stops ClickHouse on a full disk. */
  @Test
  void aRestartUndoesAMergeThatRanOutOfSpace() {
    writer.execute(Sql.of("CREATE TABLE merged (x UInt64, y UInt8) ENGINE = MergeTree ORDER BY x"));
    writer.execute(Sql.of("INSERT INTO merged SELECT number, 1 FROM numbers(1000)"));
    // Use a mutation, which unlike a merge can be slowed down. Both replace a part in the same way.
    writer.execute(
        Sql.of(
            "ALTER TABLE merged UPDATE y = 1 + sleepEachRow(0.0029) WHERE 1 SETTINGS mutations_sync = 0"));
    String mutated = "system.parts WHERE table = 'merged' AND data_version > 1";
    await("the mutation to start")
        .atMost(TIMEOUT)
        .until(() -> count("system.merges") + count(mutated) > 0);
    disk.fill();
    await("the mutation to end").atMost(TIMEOUT).until(() -> count(mutated) > 0);

    server.kill();
    disk.empty();
    server.restart();

    assertThat(count("merged WHERE y = 1")).isEqualTo(1000);
  }

  @Test
  void aQueryReturnsAllItsRowsOrFails() throws Exception {
    writer.execute(
        Sql.of(
            """
            INSERT INTO normalized_events (org, source, event_type, event_id, received_at)
            VALUES ('acme', 'github', 'push', 'a', now64(3))"""));
    ClickHouseState state = jobState();
    List<String> identities = new ArrayList<>();
    state.forEachFirstDelivery(0, Long.MAX_VALUE, delivery -> identities.add(delivery.identity()));
    assertThat(identities).hasSize(1);

    disk.fill();

    assertThat(writer.strings(Sql.of("SELECT number FROM numbers(1000)"))).hasSize(1000);
    // The server keeps 4 MiB in memory. In each format, rows of 1,024 bytes end exactly there.
    Sql large = Sql.of("SELECT repeat('x', {length:UInt32}) AS x FROM numbers(5000)");
    assertThat(writer.text(large.bind("length", 1023), "TSV")).hasLineCount(5000);
    assertThatThrownBy(() -> writer.strings(large.bind("length", 1015)))
        .hasMessageContaining("4096 of 5000 rows");
    assertThatThrownBy(() -> writer.forEachRow(large.bind("length", 1015), row -> {}))
        .hasMessageContaining("4096 of 5000 rows");
    assertThatThrownBy(() -> writer.binaryRows(large.bind("length", 1022), RowBinary::readBytes))
        .hasMessageContaining("4096 of 5000 rows");
    Sql cutWithinARow = large.bind("length", 1000);
    assertThatThrownBy(() -> writer.strings(cutWithinARow))
        .hasMessageContaining("incomplete result");
    assertThatThrownBy(() -> writer.binaryRows(cutWithinARow, RowBinary::readBytes))
        .hasMessageContaining("incomplete result");
    assertThatThrownBy(() -> state.forEachFirstDelivery(0, Long.MAX_VALUE, delivery -> {}))
        .hasMessageContaining("0 of 1 rows");
  }

  private ClickHouseState jobState() {
    Map<String, Object> clickHouse =
        Map.of(
            "url",
            server.httpUrl(),
            "user",
            EmbeddedClickHouse.WRITER,
            "password",
            server.writerPassword());
    Map<String, Object> kafka = Map.of("bootstrapServers", "127.0.0.1:1");
    return new ClickHouseState(
        Settings.of(JobConfig.class, Map.of("kafka", kafka, "clickhouse", clickHouse)),
        () -> Duration.ofDays(15));
  }

  private boolean insert(UUID block) {
    try {
      writer.text(
          ("INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, payload,"
                  + " ingest_block, version) SETTINGS insert_deduplication_token = '%1$s' VALUES"
                  + " ('acme', 'github', 'push', '%1$s', '2026-03-02 10:20:30.456', '{}', '%1$s', 1)")
              .formatted(block),
          "TSV");
      return true;
    } catch (HooklineException e) {
      assertThat(e).hasMessageContaining("NOT_ENOUGH_SPACE");
      return false;
    }
  }

  private long count(String from) {
    return Long.parseLong(writer.text("SELECT count() FROM " + from, "TSV").strip());
  }

  /**
   * Fills and frees the disk in a loop, so that the free space runs out in the middle of some
   * insert.
   */
  private void fillAndFreeRepeatedly(AtomicBoolean stop) {
    Path file = directory.resolve("and-others");
    try {
      while (!stop.get()) {
        fill(file, 2L * FREE_BYTES);
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void fill(Path file, long bytes) throws IOException {
    byte[] chunk = new byte[1 << 16];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long written = 0; written < bytes; written += chunk.length) {
        out.write(chunk, 0, (int) Math.min(chunk.length, bytes - written));
      }
    } catch (IOException full) {
      // The disk is full.
    }
  }
}
