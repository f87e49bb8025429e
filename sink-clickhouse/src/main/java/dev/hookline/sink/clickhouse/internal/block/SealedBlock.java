package dev.hookline.sink.clickhouse.internal.block;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * An immutable block. Every attempt sends the same bytes under the same token.
 *
 * <p>The arrays are not copied and must not be changed.
 *
 * @param sealedAtMillis in milliseconds since 1970 UTC
 * @param rows at least 1
 * @param rawBytes the size before compression
 * @param checksum the CRC32C of {@code frame}, or its SHA-256 if a release before 0.6.0 sealed it
 * @param frame the rows in RowBinaryWithNamesAndTypes, as one LZ4 frame
 */
public record SealedBlock(
    BlockToken token,
    Shard shard,
    long sealedAtMillis,
    int rows,
    int rawBytes,
    byte[] checksum,
    byte[] frame)
    implements PendingBlock {
  static final int SHA_256_BYTES = 32;

  /** Rejects a block without rows. */
  public SealedBlock {
    if (rows < 1) {
      throw new IllegalArgumentException("a block must have at least one row");
    }
  }

  /**
   * Verifies the checksum, and returns this block.
   *
   * @throws IOException if the checksum does not match the bytes
   */
  SealedBlock verified() throws IOException {
    if (!Arrays.equals(
        checksum, checksum.length == SHA_256_BYTES ? sha256(frame) : crc32c(frame))) {
      throw new IOException("corrupt block " + token + ": the checksum does not match");
    }
    return this;
  }

  /** Seals {@code frame} under {@code token}. */
  static SealedBlock seal(
      BlockToken token, Shard shard, long sealedAtMillis, int rows, int rawBytes, byte[] frame) {
    return new SealedBlock(token, shard, sealedAtMillis, rows, rawBytes, crc32c(frame), frame);
  }

  SealedBlock withFrame(byte[] other) {
    return new SealedBlock(token, shard, sealedAtMillis, rows, rawBytes, checksum, other);
  }

  @Override
  public int compressedBytes() {
    return frame.length;
  }

  private static byte[] crc32c(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
  }

  private static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the Java platform has no SHA-256", e);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SealedBlock that
        && token.equals(that.token)
        && shard.equals(that.shard)
        && sealedAtMillis == that.sealedAtMillis
        && rows == that.rows
        && rawBytes == that.rawBytes
        && Arrays.equals(frame, that.frame);
  }

  @Override
  public int hashCode() {
    return token.hashCode();
  }

  @Override
  public String toString() {
    String ofShard = shard.count() > 1 ? ", shard " + (shard.index() + 1) : "";
    return "block %s (%d rows, %d bytes%s)".formatted(token, rows, rawBytes, ofShard);
  }
}
