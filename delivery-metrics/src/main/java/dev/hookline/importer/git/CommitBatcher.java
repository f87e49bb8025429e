package dev.hookline.importer.git;

import java.util.ArrayList;
import java.util.List;

/** Splits a list of commits into batches, each of which is sent as one event. */
final class CommitBatcher {

  static final int MAX_SIZE = 512;

  private CommitBatcher() {}

  /**
   * Splits a list into batches of 512, and the remainder into batches of 64, 8 and 1. With these
   * fixed sizes, importing a list again after it has grown gives mostly the same batches, which the
   * Flink job can drop as duplicates.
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
