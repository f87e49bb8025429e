package dev.hookline.sink.clickhouse.internal.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import net.jpountz.lz4.LZ4FrameInputStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each row consists of its row number, its partition number and padding. So a block's bytes show
 * which rows it contains.
 */
class BlockAssemblerTest {
  private static final byte[] HEADER =
      "names and types".getBytes(java.nio.charset.StandardCharsets.UTF_8);
  private static final Clock CLOCK =
      Clock.fixed(Instant.ofEpochMilli(1_700_000_000_000L), ZoneOffset.UTC);
  private static final int ROW = 40;

  @Property(seed = "1", tries = 300)
  void putsEveryRowIntoExactlyOneBlockOfItsPartitionWithinTheLimits(
      @ForAll @Size(max = 300) List<@IntRange(max = 6) Integer> partitions,
      @ForAll @IntRange(min = 1, max = 20) int maxRows,
      @ForAll @IntRange(min = 1, max = 5) int maxOpen,
      @ForAll @IntRange(min = 1024, max = 2048) int maxBytes,
      @ForAll @IntRange(min = 0, max = 2048) int spareBytes) {
    BlockLimits limits = new BlockLimits(maxRows, maxBytes, maxOpen, maxBytes + spareBytes);
    BlockAssembler assembler = assembler(limits);
    List<SealedBlock> sealed = new ArrayList<>();
    Map<Integer, Integer> pending = new HashMap<>();
    for (int row = 0; row < partitions.size(); row++) {
      sealed.addAll(
          assembler.add(Shard.ONLY, partitions.get(row), row(row, partitions.get(row)), ROW));
      pending.merge(partitions.get(row), 1, Integer::sum);
    }
    sealed.addAll(assembler.sealAll());

    assertThat(assembler.isEmpty()).isTrue();
    Set<BlockToken> tokens = new HashSet<>();
    List<Integer> rows = new ArrayList<>();
    for (SealedBlock block : sealed) {
      assertThat(tokens.add(block.token())).as("a unique token").isTrue();
      assertThat(block.rows()).isBetween(1, maxRows);
      assertThat(block.rawBytes()).isLessThanOrEqualTo(maxBytes);
      List<Integer> ofBlock = rowsOf(block);
      assertThat(ofBlock).hasSize(block.rows());
      assertThat(ofBlock.stream().map(partitions::get).distinct()).as("partitions").hasSize(1);
      rows.addAll(ofBlock);
    }
    assertThat(rows).doesNotHaveDuplicates().hasSameSizeAs(partitions);
  }

  @Example
  void sealsTheLargestBlockWhenTooManyPartitionsAreOpen() {
    BlockAssembler assembler = assembler(new BlockLimits(100, 8000, 2, 16_000));
    assembler.add(Shard.ONLY, "small", row(1, 1), ROW);
    assembler.add(Shard.ONLY, "large", row(2, 2), ROW);
    assembler.add(Shard.ONLY, "large", row(3, 2), ROW);

    List<SealedBlock> sealed = assembler.add(Shard.ONLY, "third", row(4, 3), ROW);

    assertThat(sealed).hasSize(1);
    assertThat(rowsOf(sealed.get(0))).containsExactly(2, 3);
  }

  @Example
  void rejectsARowThatIsLargerThanABlock() {
    BlockAssembler assembler = assembler(new BlockLimits(100, 1024, 2, 1024));

    assertThatThrownBy(() -> assembler.add(Shard.ONLY, "p", new byte[1024], 1024))
        .hasMessageContaining("1024 bytes does not fit into a block");
    assertThat(assembler.isEmpty()).isTrue();
    int longest = assembler.maxRowBytes();
    assertThat(assembler.add(Shard.ONLY, "p", new byte[longest], longest)).isEmpty();
  }

  @Example
  void endsEveryRowWithTheTokenOfItsBlock() {
    BlockAssembler assembler = assembler(BlockLimits.DEFAULT);
    assembler.add(Shard.ONLY, "p", row(1, 1), ROW);

    SealedBlock block = assembler.sealAll().get(0);

    UUID token = block.token().value();
    ByteBuffer raw = ByteBuffer.wrap(uncompressed(block));
    raw.position(raw.limit() - 16);
    assertThat(Long.reverseBytes(raw.getLong())).isEqualTo(token.getMostSignificantBits());
    assertThat(Long.reverseBytes(raw.getLong())).isEqualTo(token.getLeastSignificantBits());
    assertThat(block.sealedAtMillis()).isEqualTo(CLOCK.millis());
  }

  private static BlockAssembler assembler(BlockLimits limits) {
    return new BlockAssembler(HEADER, limits, BlockToken.source(), CLOCK);
  }

  private static byte[] row(int number, int partition) {
    return ByteBuffer.allocate(ROW).putInt(number).putInt(partition).array();
  }

  private static List<Integer> rowsOf(SealedBlock block) {
    ByteBuffer raw = ByteBuffer.wrap(uncompressed(block));
    assertThat(raw.limit()).isEqualTo(block.rawBytes());
    raw.position(HEADER.length);
    List<Integer> rows = new ArrayList<>();
    while (raw.hasRemaining()) {
      rows.add(raw.getInt());
      raw.position(raw.position() + ROW - Integer.BYTES + OpenBlock.ROW_OVERHEAD);
    }
    return rows;
  }

  private static byte[] uncompressed(SealedBlock block) {
    try (LZ4FrameInputStream in =
        new LZ4FrameInputStream(new ByteArrayInputStream(block.frame()))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 4800})
  void shuffledRowsMakeOneBlockForEachMonth(int months) {
    BlockAssembler assembler = assembler(BlockLimits.DEFAULT);
    Random random = new Random(1);
    Set<Integer> seen = new HashSet<>();
    byte[] row = new byte[9000];
    for (int i = 0; i < 10_000; i++) {
      int month = random.nextInt(months);
      seen.add(month);
      assertThat(assembler.add(Shard.ONLY, month, row, row.length)).isEmpty();
      assertThat(assembler.bufferBytes()).isLessThanOrEqualTo(BlockAssembler.MAX_BUFFER_BYTES);
    }

    assertThat(assembler.sealAll())
        .hasSameSizeAs(seen)
        .allSatisfy(block -> assertThat(uncompressed(block).length).isEqualTo(block.rawBytes()));
    assertThat(assembler.bufferBytes() + assembler.openCompressedBytes()).isZero();
  }

  @Test
  void boundsTheMemoryOfIncompressibleRowsInManyPartitions() {
    BlockAssembler assembler = assembler(BlockLimits.DEFAULT);
    Random random = new Random(1);
    byte[] noise = new byte[9000];
    List<SealedBlock> sealed = new ArrayList<>();
    for (int i = 0; i < 5000; i++) {
      random.nextBytes(noise);
      sealed.addAll(assembler.add(Shard.ONLY, random.nextInt(1500), noise, noise.length));
      assertThat(assembler.openCompressedBytes())
          .isLessThanOrEqualTo(BlockLimits.DEFAULT.maxOpenBytes());
    }
    sealed.addAll(assembler.sealAll());

    assertThat(sealed.stream().mapToInt(SealedBlock::rows).sum()).isEqualTo(5000);
    assertThat(sealed)
        .allSatisfy(block -> assertThat(uncompressed(block).length).isEqualTo(block.rawBytes()));
  }

  @Test
  void boundsTheNumberOfOpenBlocks() {
    BlockAssembler assembler = assembler(BlockLimits.DEFAULT);
    int max = BlockLimits.DEFAULT.maxOpenPartitions();
    int sealed = 0;
    for (int partition = 0; partition < max + 100; partition++) {
      sealed += assembler.add(Shard.ONLY, partition, new byte[10], 10).size();
    }

    assertThat(sealed).isEqualTo(100);
    assertThat(assembler.sealAll()).hasSize(max);
  }

  @Test
  void incompressibleRowsMakeSmallerBlocks() {
    BlockAssembler large =
        new BlockAssembler(
            new byte[1],
            BlockLimits.of(100, 64_000_000),
            () -> new BlockToken(UUID.fromString("018f0000-0000-7000-8000-000000000001")),
            Clock.systemUTC());
    byte[] noise = new byte[1 << 20];
    new Random(1).nextBytes(noise);
    List<SealedBlock> blocks = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      blocks.addAll(large.add(Shard.ONLY, "noise", noise, noise.length));
      blocks.addAll(large.add(Shard.ONLY, "zeros", new byte[noise.length], noise.length));
    }
    blocks.addAll(large.sealAll());
    assertThat(blocks).extracting(SealedBlock::rows).containsExactly(8, 8, 16);
  }
}
