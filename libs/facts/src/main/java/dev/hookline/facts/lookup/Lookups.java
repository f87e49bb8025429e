package dev.hookline.facts.lookup;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of names in {@link NameIndex indexes}. It stores only their hashes, so a
 * collision can cause a needless computation, but never a missed computation.
 */
public final class Lookups {
  private static final ThreadLocal<@Nullable Set<Integer>> RECORDING = new ThreadLocal<>();

  private final int[] sortedHashes;

  private Lookups(Set<Integer> hashes) {
    sortedHashes = hashes.stream().mapToInt(Integer::intValue).sorted().toArray();
  }

  /** Runs a computation, and returns the names that it looked up in the calling thread. */
  public static Lookups madeBy(Runnable computation) {
    Set<Integer> hashes = new HashSet<>();
    RECORDING.set(hashes);
    try {
      computation.run();
    } finally {
      RECORDING.remove();
    }
    return new Lookups(hashes);
  }

  /** Returns the names whose answers differ between two versions of the same indexes. */
  public static Lookups changedBetween(List<NameIndex<?>> earlier, List<NameIndex<?>> later) {
    Set<Integer> hashes = new HashSet<>();
    for (int i = 0; i < later.size(); i++) {
      later.get(i).forEachDifference(earlier.get(i), hashes::add);
    }
    return new Lookups(hashes);
  }

  /** Returns whether both sets have a name in common. */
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

  static void note(int hash) {
    Set<Integer> hashes = RECORDING.get();
    if (hashes != null) {
      hashes.add(hash);
    }
  }
}
