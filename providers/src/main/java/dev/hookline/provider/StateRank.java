package dev.hookline.provider;

/**
 * Ranks the states of an issue, pull request or incident. Of two states with the same time, the
 * higher rank wins. The numbers must not change, because they are part of the row versions in
 * ClickHouse.
 */
public final class StateRank {
  private static final int CREATED = 0;
  private static final int UPDATED = 1;
  private static final int CLOSED = 2;

  /** The rank of a state that no other can follow, such as merged or deleted. */
  public static final int FINAL = 3;

  private StateRank() {}

  /**
   * Returns the rank of a state that can still change. Closed ranks above updated, and updated
   * above just created.
   */
  public static int of(boolean justCreated, boolean closed) {
    if (closed) {
      return CLOSED;
    }
    return justCreated ? CREATED : UPDATED;
  }
}
