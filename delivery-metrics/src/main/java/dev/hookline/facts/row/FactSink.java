package dev.hookline.facts.row;

import java.util.function.Consumer;

/**
 * Receives the fact rows that are computed for a scope. A row stays valid until it is retracted.
 */
public interface FactSink extends Consumer<Fact> {
  /** Adds a row, and returns the action that retracts it. */
  Runnable add(Fact fact);

  /**
   * Reports an estimate of the heap memory that the computation has allocated, or has freed if
   * {@code bytes} is negative. An implementation may throw to enforce a memory limit.
   */
  default void reserve(long bytes) {}

  /** Adds a row that is never retracted. */
  @Override
  default void accept(Fact fact) {
    Runnable unused = add(fact);
  }
}
