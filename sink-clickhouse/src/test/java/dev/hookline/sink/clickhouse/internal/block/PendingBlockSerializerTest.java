package dev.hookline.sink.clickhouse.internal.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Positive;

class PendingBlockSerializerTest {
  private static final UUID TOKEN = UUID.fromString("018bcfe5-6800-7abc-8def-0123456789ab");

  private final PendingBlockSerializer serializer = new PendingBlockSerializer();

  /** Blocks from every earlier release must stay readable, so these bytes never change. */
  @Example
  void readsTheGoldenBytesOfVersion1() throws IOException {
    SealedBlock block =
        SealedBlock.seal(
            new BlockToken(TOKEN),
            Shard.ONLY,
            1_700_000_000_123L,
            3,
            4096,
            "bytes of a frame".getBytes(StandardCharsets.UTF_8));
    byte[] golden = golden();

    assertThat(serializer.deserialize(1, golden)).isEqualTo(block);
  }

  @Example
  void readsAndWritesTheGoldenBytesOfABlockFile() throws IOException {
    byte[] frame = {1, 2, 3};
    SealedBlock block =
        SealedBlock.seal(new BlockToken(TOKEN), new Shard(1, 2, "b"), 5, 6, 7, frame);
    byte[] golden =
        HexFormat.of()
            .parseHex(
                "018bcfe568007abc8def0123456789ab00000000000000050000000600000007"
                    + "039058c6f2c0cb492c533b0a4d14ef77cc0f78abccced5287d84a1a2011cfb81"
                    + "00000003000000010000000200016200022f66");

    // A restored block goes into the next checkpoint with its old checksum.
    BlockFile restored =
        (BlockFile)
            serializer.deserialize(3, serializer.serialize(serializer.deserialize(2, golden)));
    assertThat(restored.withFrame(frame)).isEqualTo(block);
    assertThatThrownBy(() -> restored.withFrame(new byte[] {1, 2, 4}))
        .hasMessageContaining("corrupt block");
    assertThat(HexFormat.of().formatHex(serializer.serialize(BlockFile.of(block, "/f"))))
        .isEqualTo(
            "018bcfe568007abc8def0123456789ab00000000000000050000000600000007"
                + "04f130f21e"
                + "00000003000000010000000200016200022f66");
    assertThatThrownBy(() -> BlockFile.of(block, "/f").withFrame(new byte[] {1, 2, 4}))
        .hasMessageContaining("corrupt block");
  }

  @Property(seed = "1", tries = 100)
  void roundTripsAnyBlock(
      @ForAll long sealedAt, @ForAll @Positive int rows, @ForAll int rawBytes, @ForAll byte[] frame)
      throws IOException {
    SealedBlock block =
        SealedBlock.seal(
            BlockToken.source().get(),
            new Shard(1, 2, "http://b:1"),
            sealedAt,
            rows,
            rawBytes,
            frame);

    SealedBlock copy = (SealedBlock) serializer.deserialize(3, serializer.serialize(block));

    assertThat(copy).isEqualTo(block);
    assertThat(copy.checksum()).isEqualTo(block.checksum());
  }

  @Example
  void rejectsAChangedByteOfTheFrame() throws IOException {
    byte[] changed = golden();
    changed[changed.length - 1] ^= 1;

    assertThatThrownBy(() -> serializer.deserialize(1, changed))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("corrupt block")
        .hasMessageContaining(TOKEN.toString());
  }

  @Example
  void rejectsAnIncompleteBlock() throws IOException {
    byte[] golden = golden();
    for (int length = 0; length < golden.length; length++) {
      byte[] cut = Arrays.copyOf(golden, length);
      assertThatThrownBy(() -> serializer.deserialize(1, cut))
          .as("cut to %d bytes", length)
          .isInstanceOf(IOException.class);
    }
  }

  @Example
  void rejectsAnUnknownVersionAndNamesTheFix() throws IOException {
    byte[] golden = golden();

    assertThatThrownBy(() -> serializer.deserialize(4, golden))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("version 4")
        .hasMessageContaining("restore with the release that wrote the state");
  }

  @Example
  void rejectsATokenWithoutATime() {
    assertThatThrownBy(() -> new BlockToken(new UUID(0, 0))).hasMessageContaining("version 7");
  }

  @Example
  void everyTokenIsNew() {
    var source = BlockToken.source();
    assertThat(java.util.stream.Stream.generate(source).limit(10_000).distinct()).hasSize(10_000);
  }

  private static byte[] golden() throws IOException {
    try (InputStream in =
        PendingBlockSerializerTest.class.getResourceAsStream("/golden/sealed-block-v1.bin")) {
      assertThat(in).as("golden/sealed-block-v1.bin").isNotNull();
      return in.readAllBytes();
    }
  }
}
