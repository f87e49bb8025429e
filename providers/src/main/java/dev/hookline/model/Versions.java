package dev.hookline.model;

import java.time.Instant;

/**
 * Computes the version of an object's row from the event's data alone, so that the same row wins in
 * whatever order the events arrive.
 *
 * <p>A version has 63 bits: 1 that marks {@link #earliest}, 42 for the time in milliseconds, 2 for
 * the rank, and 18 for a hash that breaks ties.
 */
public final class Versions {
  /** The highest {@code rank} that {@link #latest} accepts. The lowest is 0. */
  public static final int MAX_RANK = 3;

  private static final long MAX_MILLIS = (1L << 42) - 1;
  private static final int HASH_BITS = 18;
  private static final int TIME_SHIFT = HASH_BITS + 2;
  private static final int SEQUENCE_BITS = 10;

  private Versions() {}

  /** Returns the time in a version that {@link #latest} has made. */
  public static Instant timeOfLatest(long version) {
    return Instant.ofEpochMilli(version >>> TIME_SHIFT);
  }

  /**
   * Returns a row version that grows with the time, so that an object's latest state wins.
   *
   * @param rank 0 to 3; of two states with the same time, the one with the higher rank wins
   * @param hash from {@link #hash}
   */
  public static long latest(Instant time, int rank, long hash) {
    if (rank < 0 || rank > MAX_RANK) {
      throw new IllegalArgumentException("rank must be 0 to " + MAX_RANK + "; got " + rank);
    }
    long millis = Math.max(0, Math.min(MAX_MILLIS, time.toEpochMilli()));
    return (millis << TIME_SHIFT) | ((long) rank << HASH_BITS) | (hash >>> (Long.SIZE - HASH_BITS));
  }

  /**
   * Returns a row version that falls with the time, so that an object's earliest state wins. It is
   * higher than every version from {@link #latest}, so it also suits a final state such as
   * "merged", which no later event may replace.
   */
  public static long earliest(Instant time, long hash) {
    return Long.MAX_VALUE - latest(time, 0, hash);
  }

  /**
   * Returns a low version for a row that should count only until better data arrives. It is lower
   * than every version that {@link #latest} returns for a time after 1978. Among provisional rows,
   * the latest wins.
   */
  public static long provisional(Instant time, long hash) {
    return latest(time, 0, hash) >>> 4;
  }

  /**
   * Returns a hash for {@link #latest} that makes the higher sequence number win if time and rank
   * are equal. The sequence number is taken modulo 1,024.
   */
  public static long withSequence(long sequence, long hash) {
    return (sequence << (Long.SIZE - SEQUENCE_BITS)) | (hash >>> SEQUENCE_BITS);
  }

  /**
   * Returns a non-cryptographic hash of two strings. It must not change, because stored versions
   * depend on it.
   */
  public static long hash(String first, String second) {
    long hash = (((long) first.hashCode() << 32) ^ Integer.toUnsignedLong(second.hashCode()));
    // The finalizer of SplitMix64.
    hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return hash ^ (hash >>> 31);
  }
}
