package dev.hookline.facts.row;

import java.util.function.Consumer;

/** Receives the rows that are computed for a scope. A row stays valid until it is retracted. */
public interface FactSink extends Consumer<Fact> {
  /** Adds a row, and returns the action that retracts it. */
  Runnable add(Fact fact);

  /**
   * Reports the estimated heap that the computation has allocated, or freed if negative. An
   * implementation may throw to enforce a memory limit.
   */
  default void reserve(long bytes) {}

  /** Adds a row that is never retracted. */
  @Override
  default void accept(Fact fact) {
    Runnable unused = add(fact);
  }
}
