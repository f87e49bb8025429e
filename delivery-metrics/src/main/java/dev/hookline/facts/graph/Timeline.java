package dev.hookline.facts.graph;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Utilities for searching lists that are sorted by time. */
public final class Timeline {
  private Timeline() {}

  /** Returns the number of items at or before a time, which is the index of the next item. */
  public static <T> int countUntil(List<T> items, Function<T, Instant> timeOf, Instant time) {
    return firstMatch(items, item -> timeOf.apply(item).isAfter(time));
  }

  /** Returns the number of items before a time. */
  public static <T> int countBefore(List<T> items, Function<T, Instant> timeOf, Instant time) {
    return firstMatch(items, item -> !timeOf.apply(item).isBefore(time));
  }

  /** Returns a new list of the items up to and including the first that matches {@code isLast}. */
  public static <T> List<T> takeThrough(Stream<T> items, Predicate<T> isLast) {
    List<T> taken = new ArrayList<>();
    Iterator<T> rest = items.iterator();
    while ((taken.isEmpty() || !isLast.test(taken.get(taken.size() - 1))) && rest.hasNext()) {
      taken.add(rest.next());
    }
    return taken;
  }

  public static Instant min(Instant first, Instant second) {
    return first.isAfter(second) ? second : first;
  }

  public static Instant max(Instant first, Instant second) {
    return first.isAfter(second) ? first : second;
  }

  /**
   * Returns the index of the first matching item by binary search, or the list's size if none
   * matches. All matching items must come after all other items.
   */
  public static <T> int firstMatch(List<T> items, Predicate<T> isLate) {
    int low = 0;
    int high = items.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isLate.test(items.get(middle))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
