package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.flink.util.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of block files: none is deleted while it is needed, and none stays afterwards. */
class BlockFilesIT {

  @RegisterExtension static final ServerAndProxy SERVER = new ServerAndProxy();

  private final ExactTable table = SERVER.newTable();

  @TempDir Path directory;

  @Test
  void onlyBlocksBeyondTheMemoryBudgetGoToFiles() throws Exception {
    try (SinkHarness sink = SinkHarness.start(sink().maxUncommittedBytes(120_000))) {
      sink.write(0, 600);
      sink.barrier(1);
      assertThat(blockFiles()).as("of six blocks").hasSize(3);

      sink.complete(1);
      sink.write(600, 900);
      sink.barrier(2);
      sink.complete(2);
    }

    assertThat(names(directory)).contains("3.committed");
    assertThat(blockFiles()).isEmpty();
    table.assertExact(900);
  }

  @Test
  void aRestoreDeletesTheFilesOfTasksThatWereKilledBeforeTheirCheckpoint() throws Exception {
    try (SinkHarness killed = SinkHarness.start(sink())) {
      killed.write(0, 300);
      Checkpoint completed = killed.barrier(1);
      killed.write(300, 600);
      killed.barrier(2);
      killed.write(600, 900);
      try (SinkHarness killedToo = SinkHarness.restoreWithoutFiles(sink(), completed)) {
        killedToo.write(300, 600);
        assertThat(blockFiles()).hasSize(9);

        try (SinkHarness sink = SinkHarness.restoreWithoutFiles(sink(), completed)) {
          assertThat(blockFiles())
              .as("before a barrier, only the newest attempt's stay")
              .hasSize(3);
          sink.write(300, 900);
          sink.barrier(2);
          sink.complete(2);
        }

        assertThat(names(directory)).containsExactlyInAnyOrder("3.committed", "6.committed");
      }
    }
    table.assertExact(900);
  }

  @Test
  void aFailedTaskDeletesTheFilesSinceItsLastBarrier() throws Exception {
    Checkpoint completed;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 300);
      completed = sink.barrier(1);
      sink.write(300, 600);
    }

    assertThat(blockFiles()).containsExactlyInAnyOrderElementsOf(completed.files().keySet());
  }

  @Test
  void aKillBetweenTheCommitAndTheRemovalLeavesNoFile() throws Exception {
    Checkpoint committed = commit(sink());
    Files.delete(files(directory).get(0));

    SinkHarness.restore(sink(), committed).close();

    assertThat(names(directory)).containsExactly("3.committed");
    table.assertExact(300);
  }

  @Test
  void aSavepointCanBeRestoredTwiceAfterItsFilesAreGone() throws Exception {
    Checkpoint savepoint = commit(sink());
    for (int rows = 300; rows < 900; rows += 300) {
      try (SinkHarness sink = SinkHarness.restoreWithoutFiles(sink(), savepoint)) {
        sink.write(rows, rows + 300);
        sink.barrier(2);
        sink.complete(2);
      }
    }

    assertThat(blockFiles()).isEmpty();
    table.assertExact(900);
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "empty", "changed", "without its directory"})
  void anUnreadableFileFailsTheRestoreUntilItIsBack(String damage) throws Exception {
    Checkpoint completed;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      sink.write(0, 300);
      sink.barrier(1);
      sink.complete(1);
      sink.write(300, 600);
      completed = sink.barrier(2);
    }
    Path file = Collections.min(blockFiles());
    byte[] frame = Files.readAllBytes(file);
    switch (damage) {
      case "missing" -> Files.delete(file);
      case "empty" -> Files.write(file, new byte[0]);
      case "changed" -> Files.write(file, new byte[frame.length]);
      default -> FileUtils.deleteDirectory(file.getParent().toFile());
    }

    assertThatThrownBy(() -> SinkHarness.restoreWithoutFiles(sink(), completed))
        .hasMessageContainingAll(file.toString(), "Put the file back", "skip-checkpoint-2");

    Files.write(Files.createDirectories(file.getParent()).resolve(file.getFileName()), frame);
    SinkHarness.restore(sink(), completed).close();
    table.assertExact(600);
  }

  /** The successor has read those rows again, but it may not have committed them. */
  @Test
  void anAbandonedFileDoesNotCountAsCommitted() throws Exception {
    Checkpoint checkpoint;
    Checkpoint savepoint;
    try (SinkHarness sink = SinkHarness.start(sink())) {
      checkpoint = sink.barrier(1);
      sink.write(0, 300);
      savepoint = sink.barrier(2);
    }
    try (SinkHarness sink = SinkHarness.restore(sink(), checkpoint)) {
      sink.write(0, 3);
      sink.barrier(3);
      sink.complete(3);
    }

    assertThatThrownBy(() -> SinkHarness.restoreWithoutFiles(sink(), savepoint))
        .hasMessageContaining("is not known to be in the table");
  }

  @Test
  void aCopyOfAJobWithAnotherDirectoryLeavesTheOriginalsFiles(@TempDir Path other)
      throws Exception {
    try (SinkHarness original = SinkHarness.start(sink())) {
      original.write(0, 300);
      Checkpoint savepoint = original.barrier(1);
      original.write(300, 600);
      ExactTable copy = SERVER.newTable().withBlockFiles(other);

      try (SinkHarness sink =
          SinkHarness.restore(copy.sink(SERVER.engine().httpUrl()), savepoint)) {
        sink.barrier(2);
      }

      copy.assertExact(300);
      original.barrier(2);
      original.complete(2);
    }
    table.assertExact(600);
  }

  @Test
  void oldMarkersExpireButUncommittedBlocksDoNot() throws Exception {
    Path root = directory.resolve(table.database() + "." + table.name());
    for (String name :
        List.of("1.committed", "2_-1.rowbinary.lz4", "3_7.rowbinary.lz4", "4.committed")) {
      Path file = Files.createDirectories(root.resolve(UUID.randomUUID() + "_1_a")).resolve(name);
      Files.createFile(file);
      if (!name.startsWith("4")) {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(91))));
      }
    }

    Files.createFile(Files.createDirectories(root.resolve("commits")).resolve("2_1_a.receipts"));
    commit(sink());

    assertThat(names(directory))
        .containsExactlyInAnyOrder("3_7.rowbinary.lz4", "4.committed", "3.committed");
  }

  @Test
  void theLimitsFailTheTaskWithTheWayOut() throws Exception {
    assertThatThrownBy(() -> commit(sink().maxBlockFilesBytes(40_000)))
        .hasMessageContaining("exceed maxBlockFilesBytes (40000): raise it");
    assertThat(names(directory)).isEmpty();
    assertThatThrownBy(() -> commit(sink().blocksDirectory("")))
        .hasMessageContaining("set execution.checkpointing.dir or blocksDirectory");
    assertThat(table.rows()).isZero();
  }

  private Checkpoint commit(ClickHouseSinkBuilder<Long> builder) throws Exception {
    try (SinkHarness sink = SinkHarness.start(builder)) {
      sink.write(0, 300);
      Checkpoint checkpoint = sink.barrier(1);
      sink.complete(1);
      return checkpoint;
    }
  }

  private ClickHouseSinkBuilder<Long> sink() {
    return table.withBlockFiles(directory).sink(SERVER.engine().httpUrl());
  }

  private List<Path> blockFiles() throws IOException {
    return files(directory).stream().filter(file -> file.toString().endsWith(".lz4")).toList();
  }

  /** The names of all files below a directory. */
  static List<String> names(Path directory) throws IOException {
    return files(directory).stream().map(file -> file.getFileName().toString()).toList();
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
