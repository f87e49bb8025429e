package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Size;
import java.util.Map;

/**
 * Decides whether Kafka accepts a record's size.
 *
 * @param max the setting {@code kafka.maxRecordSize}, which is the topics' {@code
 *     max.message.bytes}
 */
public record RecordLimit(Size max) {
  /**
   * The minimum of {@code kafka.maxRecordSize}. It is larger than the producers' batch size and
   * than any event of the git import.
   */
  public static final String MIN = "900KiB";

  /** The maximum and default of {@code kafka.maxRecordSize}. */
  public static final String MAX = (Topics.MAX_RECORD_BYTES >> 20) + "MiB";

  /** The default limit, which is large enough for the largest body that the gateway accepts. */
  public static final RecordLimit DEFAULT = new RecordLimit(Size.parse(MAX));

  /** The space for the batch header, the record's own fields, and the compression frame. */
  private static final int BATCH_OVERHEAD_BYTES = 128;

  /** The overhead of each record header, for which Kafka writes two lengths of up to 5 bytes. */
  private static final int HEADER_OVERHEAD_BYTES = 10;

  /**
   * The body size up to which a record always fits, because even the smallest limit leaves enough
   * room for the key and the headers.
   */
  private static final int ALWAYS_FITS_BYTES = 512 * 1024;

  /**
   * Like {@link #fits(WireRecord)}, but does not encode a record whose body is small enough to
   * always fit.
   */
  public boolean fits(WebhookRecord record) {
    return record.body().length <= ALWAYS_FITS_BYTES || fits(RecordCodec.encode(record));
  }

  /**
   * Returns whether the record fits in a batch of its own, even if it cannot be compressed. That is
   * enough, because the producer splits a batch that is too large.
   */
  public boolean fits(WireRecord wire) {
    long size = BATCH_OVERHEAD_BYTES + length(wire.key()) + length(wire.value());
    for (Map.Entry<String, byte[]> header : wire.headers().entrySet()) {
      size += HEADER_OVERHEAD_BYTES + header.getKey().getBytes(UTF_8).length;
      size += length(header.getValue());
    }
    // Compression makes random data larger, by less than 0.1%.
    return size + size / 1_000 <= max.bytes();
  }

  private static long length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
