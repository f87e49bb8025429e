package dev.hookline.sink.clickhouse.internal.block;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;

/**
 * Serializes a block for checkpoints, in big-endian order. Every released version must stay
 * readable.
 *
 * <p>Version 1: token (16 bytes), time of sealing in epoch millis (8), rows (4), uncompressed size
 * (4), SHA-256 of the frame (32), length of the frame (4), frame.
 *
 * <p>Version 2 adds these fields before the frame: the shard's index (4), the number of shards (4),
 * the shard's URLs, and the path of the block's file. If the path is not empty, the frame is
 * omitted. Strings are encoded as by {@link java.io.DataOutput#writeUTF}.
 *
 * <p>Version 3 replaces the SHA-256 by the length of the checksum (1) and the checksum.
 */
public final class PendingBlockSerializer implements SimpleVersionedSerializer<PendingBlock> {

  private static final int VERSION = 3;
  private static final int USUAL_HEADER_BYTES = 1024;

  @Override
  public int getVersion() {
    return VERSION;
  }

  @Override
  public byte[] serialize(PendingBlock pending) throws IOException {
    SealedBlock block =
        pending instanceof BlockFile file ? file.withoutFrame() : (SealedBlock) pending;
    DataOutputSerializer header = new DataOutputSerializer(USUAL_HEADER_BYTES);
    header.writeLong(block.token().value().getMostSignificantBits());
    header.writeLong(block.token().value().getLeastSignificantBits());
    header.writeLong(block.sealedAtMillis());
    header.writeInt(block.rows());
    header.writeInt(block.rawBytes());
    header.writeByte(block.checksum().length);
    header.write(block.checksum());
    header.writeInt(pending.compressedBytes());
    header.writeInt(block.shard().index());
    header.writeInt(block.shard().count());
    header.writeUTF(block.shard().addresses());
    header.writeUTF(pending instanceof BlockFile file ? file.path() : "");
    return ByteBuffer.allocate(header.length() + block.frame().length)
        .put(header.wrapAsByteBuffer())
        .put(block.frame())
        .array();
  }

  /**
   * Reads a block.
   *
   * @throws IOException if the version is unknown or the bytes are corrupt
   */
  @Override
  public PendingBlock deserialize(int version, byte[] serialized) throws IOException {
    if (version < 1 || version > VERSION) {
      throw new IOException(
          "the state has a block of version %d; this release reads versions 1 to %d: restore with the release that wrote the state, or a later one"
              .formatted(version, VERSION));
    }
    try {
      return read(version, new DataInputDeserializer(serialized));
    } catch (EOFException | IllegalArgumentException e) {
      throw new IOException("the state has a corrupt block of " + serialized.length + " bytes", e);
    }
  }

  private static PendingBlock read(int version, DataInputDeserializer in) throws IOException {
    BlockToken token = new BlockToken(new UUID(in.readLong(), in.readLong()));
    long sealedAtMillis = in.readLong();
    int rows = in.readInt();
    int rawBytes = in.readInt();
    byte[] checksum = new byte[version < 3 ? SealedBlock.SHA_256_BYTES : in.readUnsignedByte()];
    in.readFully(checksum);
    int length = in.readInt();
    Shard shard = version == 1 ? Shard.ONLY : new Shard(in.readInt(), in.readInt(), in.readUTF());
    String path = version == 1 ? "" : in.readUTF();
    byte[] frame = new byte[in.available()];
    in.readFully(frame);
    SealedBlock block =
        new SealedBlock(token, shard, sealedAtMillis, rows, rawBytes, checksum, frame);
    return path.isEmpty() ? block.verified() : new BlockFile(block, length, path);
  }
}
