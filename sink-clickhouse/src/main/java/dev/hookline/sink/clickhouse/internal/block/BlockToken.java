package dev.hookline.sink.clickhouse.internal.block;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.NoArgGenerator;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The id of a block: its deduplication token, and the column {@code ingest_block} of its rows.
 *
 * <p>The server discards a block with a known token, whatever the block contains. So each block
 * gets a random token. Checkpoint ids, subtask indexes and attempt numbers would not do: they can
 * recur with different rows.
 *
 * @param value a UUID of version 7
 */
public record BlockToken(UUID value) {
  /** Rejects other versions: readers sort blocks by the time in the UUID. */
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
