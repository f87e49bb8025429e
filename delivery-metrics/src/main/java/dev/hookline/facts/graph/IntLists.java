package dev.hookline.facts.graph;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Maps each commit index to a list of ints, such as the commit's edges. The lists are linked lists
 * in primitive arrays, because every service of a monorepo walks the whole commit graph, which
 * would be slow with one object per entry.
 */
public final class IntLists {
  /** The entry that ends each list. */
  static final int END = 0;

  private int[] first = {};
  private int[] next = new int[2];
  private int[] values = new int[2];
  private int entries = 1;
  private int firstFree = END;

  /** Adds a value to the list of a commit, or removes one occurrence of a value that was added. */
  public void update(int commit, int value, boolean isAdded) {
    if (isAdded) {
      add(commit, value);
    } else {
      remove(commit, value);
    }
  }

  private void add(int commit, int value) {
    int entry = firstFree == END ? entries++ : firstFree;
    if (entry == next.length) {
      next = Arrays.copyOf(next, 2 * entry);
      values = Arrays.copyOf(values, 2 * entry);
    }
    if (commit >= first.length) {
      first = Arrays.copyOf(first, 2 * commit + 1);
    }
    firstFree = firstFree == END ? END : next[entry];
    values[entry] = value;
    next[entry] = first[commit];
    first[commit] = entry;
  }

  private void remove(int commit, int value) {
    int head = first[commit];
    int entry = head;
    while (entry != END && values[entry] != value) {
      entry = next[entry];
    }
    values[entry] = values[head];
    first[commit] = next[head];
    next[head] = firstFree;
    firstFree = head;
  }

  /** Visits the values of a commit, in no particular order. */
  public void forEach(int commit, IntConsumer visitor) {
    for (int entry = first(commit); entry != END; entry = next[entry]) {
      visitor.accept(values[entry]);
    }
  }

  int first(int commit) {
    return commit < first.length ? first[commit] : END;
  }

  int next(int entry) {
    return next[entry];
  }

  int value(int entry) {
    return values[entry];
  }
}
