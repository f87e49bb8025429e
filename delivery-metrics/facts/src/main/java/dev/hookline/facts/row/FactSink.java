package dev.hookline.facts.row;

import java.util.function.Consumer;

/** Takes the rows of a scope. A row stays until it is retracted. */
public interface FactSink extends Consumer<Fact> {
  /** Adds a row, and returns the action that retracts it. */
  Runnable add(Fact fact);

  /** Takes the estimated heap that the rules add or free, and throws if they may not have it. */
  default void reserve(long bytes) {}

  /** Adds a row that is never retracted. */
  @Override
  default void accept(Fact fact) {
    Runnable unused = add(fact);
  }
}
