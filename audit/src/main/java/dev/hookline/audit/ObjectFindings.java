package dev.hookline.audit;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What {@link ObjectComparison} found in one table. */
public final class ObjectFindings {

  /** The maximum size of {@link #differences}. */
  public static final int MAX_DIFFERENCES = 1_000;

  private final String table;
  private final SortedMap<String, String> differences = new TreeMap<>();
  private long objects;
  private long differing;
  private long unverified;

  ObjectFindings(String table) {
    this.table = table;
  }

  public String table() {
    return table;
  }

  /** Returns the number of objects that were compared, including those that the table lacks. */
  public long objects() {
    return objects;
  }

  /** Returns the number of objects whose row is not the newest version derived from the events. */
  public long differing() {
    return differing;
  }

  /**
   * Returns the number of rows that could not be checked, because their event's payload is missing,
   * unreadable or erased.
   */
  public long unverified() {
    return unverified;
  }

  /** Returns a sentence for each differing object, sorted, up to {@link #MAX_DIFFERENCES}. */
  public List<String> differences() {
    return List.copyOf(differences.values());
  }

  /** Returns whether an object is among the {@link #differences}. */
  boolean differs(String key) {
    return differences.containsKey(key);
  }

  void addObject() {
    objects++;
  }

  void addUnverified() {
    unverified++;
  }

  void addDifference(String key, String text) {
    if (differing++ < MAX_DIFFERENCES) {
      differences.put(key, key + " " + text);
    }
  }
}
