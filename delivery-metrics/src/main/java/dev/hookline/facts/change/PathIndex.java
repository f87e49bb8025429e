package dev.hookline.facts.change;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Finds the changes that touch a directory, without scanning all changes. */
final class PathIndex {

  /**
   * A growable list of {@link Change#index change indexes}. It avoids boxing, because a lookup of
   * the repository's root directory reads every list.
   */
  private static final class Indexes {
    int[] values = new int[1];
    int size;

    void update(int index, boolean isAdded) {
      if (isAdded) {
        values = size < values.length ? values : Arrays.copyOf(values, 2 * size);
        values[size++] = index;
      } else {
        int position = --size;
        while (values[position] != index) {
          position--;
        }
        values[position] = values[size];
      }
    }
  }

  private final NavigableMap<String, Indexes> byDirectory = new TreeMap<>();

  /**
   * The changes that list a directory instead of single files, by that directory. Any file below it
   * may have changed.
   */
  private final NavigableMap<String, Indexes> byWholeDirectory = new TreeMap<>();

  void update(Change change, boolean isAdded) {
    for (String path : change.paths().isEmpty() ? List.of("") : change.paths()) {
      String directory = path.substring(0, path.lastIndexOf('/') + 1);
      (path.equals(directory) ? byWholeDirectory : byDirectory)
          .computeIfAbsent(directory, unused -> new Indexes())
          .update(change.index(), isAdded);
    }
  }

  /** Adds the {@link Change#index indexes} of the changes that touch, or may touch, a directory. */
  void addTouching(String directory, BitSet found) {
    List<Indexes> lists = new ArrayList<>();
    lists.addAll(byDirectory.subMap(directory, directory + Character.MAX_VALUE).values());
    lists.addAll(byWholeDirectory.subMap(directory, directory + Character.MAX_VALUE).values());
    for (int end = 0; end < directory.length(); end++) {
      lists.add(byWholeDirectory.getOrDefault(directory.substring(0, end), new Indexes()));
    }
    lists.forEach(list -> Arrays.stream(list.values, 0, list.size).forEach(found::set));
  }
}
