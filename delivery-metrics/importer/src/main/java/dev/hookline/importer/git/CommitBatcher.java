package dev.hookline.importer.git;

import java.util.ArrayList;
import java.util.List;

/** Cuts a list into the batches that become events. */
final class CommitBatcher {

  static final int MAX_SIZE = 512;

  private CommitBatcher() {}

  /**
   * Cuts into batches of 512, and the rest into batches of 64, 8 and 1. If a list only grows, each
   * element is in at most four different batches, however often the list is cut and sent.
   */
  static <T> List<List<T>> of(List<T> list) {
    List<List<T>> batches = new ArrayList<>();
    int start = 0;
    for (int size = MAX_SIZE; size > 0; size /= 8) {
      for (; start + size <= list.size(); start += size) {
        batches.add(list.subList(start, start + size));
      }
    }
    return batches;
  }
}
