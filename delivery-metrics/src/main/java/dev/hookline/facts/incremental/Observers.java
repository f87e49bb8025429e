package dev.hookline.facts.incremental;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class Observers<T> {
  private final List<Relation.Observer<T>> all = new ArrayList<>();

  void add(Relation.Observer<T> observer, Stream<T> currentItems) {
    currentItems.forEach(item -> observer.accept(item, true));
    all.add(observer);
  }

  void tell(T item, boolean isAdded) {
    all.forEach(observer -> observer.accept(item, isAdded));
  }

  /**
   * Compares two lists, and notifies the observers of each item that was removed or added. Returns
   * a copy of {@code next} that reuses the instances from {@code previous} for equal items.
   */
  List<T> replace(List<T> previous, List<T> next) {
    int same = 0;
    while (same < Math.min(previous.size(), next.size())
        && previous.get(same).equals(next.get(same))) {
      same++;
    }
    Map<T, List<T>> unmatched =
        previous.subList(same, previous.size()).stream()
            .collect(Collectors.groupingBy(item -> item));
    List<T> kept = new ArrayList<>(next.size());
    kept.addAll(previous.subList(0, same));
    List<T> added = new ArrayList<>();
    for (T item : next.subList(same, next.size())) {
      List<T> equal = unmatched.isEmpty() ? List.of() : unmatched.getOrDefault(item, List.of());
      if (equal.isEmpty()) {
        added.add(item);
      }
      kept.add(equal.isEmpty() ? item : equal.remove(equal.size() - 1));
    }
    unmatched.values().forEach(items -> items.forEach(item -> tell(item, false)));
    added.forEach(item -> tell(item, true));
    return kept;
  }
}
