package dev.hookline.sink.clickhouse.internal.block;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.NoArgGenerator;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The id of a block, which serves as its deduplication token and as the value of the {@code
 * ingest_block} column in its rows.
 *
 * <p>The server discards any block whose token it already knows, whatever the block contains, so
 * the token is random. One derived from checkpoint ids, subtask indexes or attempt numbers could
 * recur with different rows.
 *
 * @param value a UUID of version 7
 */
public record BlockToken(UUID value) {
  /** Rejects other UUID versions, because readers sort blocks by the timestamp in a UUIDv7. */
  public BlockToken {
    if (value.version() != 7) {
      throw new IllegalArgumentException(
          "a token must be a UUID of version 7, not " + value.version());
    }
  }

  /** Returns a token generator for one thread. */
  public static Supplier<BlockToken> source() {
    NoArgGenerator generator = Generators.timeBasedEpochGenerator();
    return () -> new BlockToken(generator.generate());
  }

  @Override
  public String toString() {
    return value.toString();
  }
}
