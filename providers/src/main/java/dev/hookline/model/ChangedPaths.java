package dev.hookline.model;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Collects the paths of the files that a commit changed, up to a maximum total length. Beyond that
 * length, the deepest paths are shortened to their directories, such as {@code src/a/B.java} to
 * {@code src/a/}. No file is dropped: the result holds either its path or a directory above it.
 */
public final class ChangedPaths {
  /** The maximum total length of one commit's paths. */
  public static final int MAX_COMMIT_LENGTH = 16 * 1024;

  /** The maximum total length of the paths of all commits of a push. */
  public static final int MAX_PUSH_LENGTH = 1024 * 1024;

  private static final int MAX_DIRECTORY_DEPTH = 12;

  private final int maxLength;
  private SortedSet<String> paths = new TreeSet<>();
  private int length;
  private int depth = Integer.MAX_VALUE;

  /**
   * Creates a collector for one commit.
   *
   * @param commits the number of commits in the push, which share {@link #MAX_PUSH_LENGTH}
   */
  public ChangedPaths(int commits) {
    this.maxLength = Math.min(MAX_COMMIT_LENGTH, MAX_PUSH_LENGTH / Math.max(1, commits));
  }

  /** Adds a changed file. The order of the calls does not affect the result. */
  public void add(String path) {
    insert(path);
    while (length > maxLength && depth > 0) {
      depth = Math.min(depth - 1, MAX_DIRECTORY_DEPTH);
      SortedSet<String> previousPaths = paths;
      paths = new TreeSet<>();
      length = 0;
      previousPaths.forEach(this::insert);
    }
  }

  /** Returns the collected files and directories, sorted. */
  public List<String> toList() {
    return List.copyOf(paths);
  }

  static List<String> limit(List<String> paths) {
    ChangedPaths limited = new ChangedPaths(1);
    paths.forEach(limited::add);
    return limited.toList();
  }

  private void insert(String path) {
    String entry = truncateToDepth(path);
    if (paths.add(entry)) {
      length += entry.length() + 1;
    }
  }

  private String truncateToDepth(String path) {
    int end = 0;
    for (int level = 0; level < depth; level++) {
      end = path.indexOf('/', end) + 1;
      if (end == 0) {
        return path;
      }
    }
    return path.substring(0, end);
  }
}
