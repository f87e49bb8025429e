package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RejectedBlockStoreTest {
  private static final Supplier<BlockToken> TOKENS = BlockToken.source();
  private static final TargetTable TARGET =
      new TargetTable("db", "t", TableSchema.of(Column.of("n", "UInt8")), "", null);
  private static final Failed FAILURE =
      new Failed(FailureKind.DATA_REJECTED, 117, new IOException("as scripted"));

  @TempDir Path directory;

  @Test
  void aBlockThatIsRejectedAgainOverwritesItsOwnFiles() throws IOException {
    RejectedBlockStore rejected = new RejectedBlockStore(directory.toString(), TARGET);
    SealedBlock block = block();

    String first = rejected.save(block, FAILURE);
    String second = rejected.save(block, FAILURE);

    assertThat(second).isEqualTo(first).contains(block.token() + ".rowbinary.lz4");
    assertThat(files()).isEqualTo(2);
  }

  @Test
  void savesALimitedNumberOfBlocks() throws IOException {
    RejectedBlockStore rejected = new RejectedBlockStore(directory.toString(), TARGET);
    for (int i = 0; i < RejectedBlockStore.MAX_BLOCKS; i++) {
      rejected.save(block(), FAILURE);
    }

    assertThat(rejected.save(block(), FAILURE))
        .contains("could not be saved")
        .contains("has 100 blocks");
    assertThat(files()).isEqualTo(2 * RejectedBlockStore.MAX_BLOCKS);
  }

  @Test
  void anUnwritableDirectoryDoesNotHideTheRejection() throws IOException {
    Path file = Files.writeString(directory.resolve("a-file"), "");

    assertThat(new RejectedBlockStore(file.toString(), TARGET).save(block(), FAILURE))
        .contains("could not be saved");
  }

  @Test
  void doesNotSkipABlockThatItCannotSave() throws IOException {
    Path table = Files.createDirectories(directory.resolve("db.t"));
    Files.createFile(table.resolve("skip"));
    Files.createFile(table.resolve("skipped"));

    assertThat(
            new RejectedBlockStore(directory.toString(), TARGET).skipIfRequested(block(), FAILURE))
        .isFalse();
  }

  private long files() throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("db.t"))) {
      return files.filter(file -> !file.getFileName().toString().startsWith(".")).count();
    }
  }

  private static SealedBlock block() {
    return new SealedBlock(TOKENS.get(), Shard.ONLY, 0, 1, 1, new byte[32], new byte[] {7});
  }
}
