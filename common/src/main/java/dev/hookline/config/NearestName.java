package dev.hookline.config;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Suggests a correction for a misspelt name. */
public final class NearestName {

  private NearestName() {}

  /** Returns the known name with the smallest edit distance; empty if no name is known. */
  public static Optional<String> of(String name, Collection<String> known) {
    return known.stream().min(Comparator.comparingInt(candidate -> distance(name, candidate)));
  }

  /** Like {@link #of}, but empty if the nearest name is over two edits away. */
  public static Optional<String> ofTypo(String name, Collection<String> known) {
    return of(name, known).filter(nearest -> distance(name, nearest) <= 2);
  }

  /** Returns the Levenshtein distance. */
  static int distance(String first, String second) {
    int[] row = new int[second.length() + 1];
    Arrays.setAll(row, j -> j);
    for (int i = 1; i <= first.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= second.length(); j++) {
        int replaced = diagonal + (first.charAt(i - 1) == second.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[second.length()];
  }
}
