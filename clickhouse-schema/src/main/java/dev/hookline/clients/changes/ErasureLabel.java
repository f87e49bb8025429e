package dev.hookline.clients.changes;

/**
 * Marks the mutation of an erasure that keeps all keys and changes only the rows from one block
 * number on. A reader that follows a table finds the label in {@code system.mutations}, and reads
 * only those rows again. After a mutation without a label, it must read all rows.
 *
 * <p>The label is a string literal in the mutation's condition, because ClickHouse stores nothing
 * else about a mutation. Its text must not change, since the server keeps old mutations.
 */
public final class ErasureLabel {

  private static final String PREFIX = "erasure changed rows from block ";

  /** SQL on {@code system.mutations} for the block number as text; empty without a label. */
  public static final String FIRST_BLOCK = "extract(command, '" + PREFIX + "([0-9]+)')";

  private ErasureLabel() {}

  /** Returns the label of a mutation that changes no row before this block. */
  public static String of(long firstBlock) {
    return PREFIX + firstBlock;
  }
}
