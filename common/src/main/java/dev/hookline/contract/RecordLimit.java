package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Size;
import java.util.Map;

/**
 * Checks whether a record is small enough for Kafka to accept it.
 *
 * @param max the setting {@code kafka.maxRecordSize}, which is the topics' {@code
 *     max.message.bytes}
 */
public record RecordLimit(Size max) {
  /**
   * The smallest allowed value of {@code kafka.maxRecordSize}. It exceeds the Kafka producers'
   * batch size, and the size of any event that {@code hookline import git} sends.
   */
  public static final String MIN = "900KiB";

  /** The maximum and default of {@code kafka.maxRecordSize}. */
  public static final String MAX = (Topics.MAX_RECORD_BYTES >> 20) + "MiB";

  /** The default limit, which is large enough for the largest body that the gateway accepts. */
  public static final RecordLimit DEFAULT = new RecordLimit(Size.parse(MAX));

  /**
   * The bytes that Kafka needs in addition to a record's key, value and headers: the batch header,
   * the record's metadata and the compression frame.
   */
  private static final int BATCH_OVERHEAD_BYTES = 128;

  /** The overhead of each record header, for which Kafka writes two lengths of up to 5 bytes. */
  private static final int HEADER_OVERHEAD_BYTES = 10;

  /**
   * A record whose body is at most this large always fits, because even {@link #MIN} leaves enough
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
   * Returns whether a Kafka batch with only this record stays within the size limit, even if the
   * record cannot be compressed. Larger batches need no check, because the producer splits them.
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
