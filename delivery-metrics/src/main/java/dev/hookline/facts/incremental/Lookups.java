package dev.hookline.facts.incremental;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of keys, used both for the keys that a computation read and for the keys whose
 * values changed. Only hashes are stored, so a collision can cause an unnecessary recomputation,
 * but never a missed one.
 */
public final class Lookups {
  public static final Lookups NONE = new Lookups(new int[0]);

  private static final ThreadLocal<@Nullable Set<Integer>> NAMES = new ThreadLocal<>();
  private static final ThreadLocal<Boolean> MAY_READ = ThreadLocal.withInitial(() -> true);

  private final int[] sortedHashes;

  private Lookups(int[] sortedHashes) {
    this.sortedHashes = sortedHashes;
  }

  static Lookups of(IntStream hashes) {
    int[] sorted = hashes.toArray();
    Arrays.sort(sorted);
    int size = 0;
    for (int hash : sorted) {
      if (size == 0 || hash != sorted[size - 1]) {
        sorted[size++] = hash;
      }
    }
    return new Lookups(Arrays.copyOf(sorted, size));
  }

  /**
   * Runs a computation, and returns the names that it looked up in a {@link NameIndex} in the
   * calling thread. If calls are nested, the names are recorded for the outer call too.
   */
  public static Lookups ofNames(Runnable computation) {
    Set<Integer> enclosing = NAMES.get();
    Set<Integer> hashes = new HashSet<>();
    NAMES.set(hashes);
    try {
      computation.run();
    } finally {
      NAMES.set(enclosing);
    }
    if (enclosing != null) {
      enclosing.addAll(hashes);
    }
    return of(hashes.stream().mapToInt(Integer::intValue));
  }

  /** Returns the names whose lookup results differ between two versions of the same indexes. */
  public static Lookups changedBetween(List<NameIndex<?>> earlier, List<NameIndex<?>> later) {
    IntStream.Builder hashes = IntStream.builder();
    for (int i = 0; i < later.size(); i++) {
      later.get(i).forEachDifference(earlier.get(i), hashes);
    }
    return of(hashes.build());
  }

  /** Returns the union of both sets. */
  public Lookups plus(Lookups other) {
    return other.sortedHashes.length == 0
        ? this
        : of(IntStream.concat(Arrays.stream(sortedHashes), Arrays.stream(other.sortedHashes)));
  }

  /** Returns whether both sets have a key in common. */
  public boolean intersects(Lookups other) {
    if (sortedHashes.length > other.sortedHashes.length) {
      return other.intersects(this);
    }
    for (int hash : sortedHashes) {
      if (Arrays.binarySearch(other.sortedHashes, hash) >= 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Runs a filter condition or key function, and throws if it reads tracked state such as an {@link
   * Index}. Such code is not rerun when other data changes, so it may depend only on its item.
   */
  static boolean withoutReads(BooleanSupplier code) {
    MAY_READ.set(false);
    try {
      return code.getAsBoolean();
    } finally {
      MAY_READ.set(true);
    }
  }

  static void requireReadsAllowed() {
    if (!MAY_READ.get()) {
      throw new IllegalStateException("a filter or a key may read only its item: use derive");
    }
  }

  static void noteName(int hash) {
    requireReadsAllowed();
    Set<Integer> hashes = NAMES.get();
    if (hashes != null) {
      hashes.add(hash);
    }
  }
}
