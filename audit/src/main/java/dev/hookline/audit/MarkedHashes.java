package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.LongStream;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;

/** A fixed set of 64-bit hashes, each of which can be marked. It needs 8 bytes for a hash. */
final class MarkedHashes {
  private static final XXHash64 XX_HASH = XXHashFactory.safeInstance().hash64();

  private final long[] sorted;
  private final BitSet marks = new BitSet();

  MarkedHashes(LongStream hashes) {
    sorted = hashes.toArray();
    Arrays.sort(sorted);
  }

  /** Returns the same as ClickHouse's {@code xxHash64}. */
  static long hash(byte[] bytes) {
    return XX_HASH.hash(bytes, 0, bytes.length, 0);
  }

  static long hash(String text) {
    return hash(text.getBytes(UTF_8));
  }

  boolean contains(long hash) {
    return Arrays.binarySearch(sorted, hash) >= 0;
  }

  /** Marks a hash, and returns whether the set has it. */
  boolean mark(long hash) {
    int index = Arrays.binarySearch(sorted, hash);
    if (index >= 0) {
      marks.set(index);
    }
    return index >= 0;
  }

  /** Returns whether the set has this hash without a mark. */
  boolean isUnmarked(long hash) {
    int index = Arrays.binarySearch(sorted, hash);
    return index >= 0 && !marks.get(index);
  }

  boolean isAllMarked() {
    return marks.cardinality() == sorted.length;
  }
}
