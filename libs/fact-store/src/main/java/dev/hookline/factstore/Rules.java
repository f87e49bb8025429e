package dev.hookline.factstore;

import dev.hookline.facts.row.Fact;
import java.util.function.Consumer;

/** The call of the rules for one scope, with its loaded objects. */
interface Rules {
  /** Those of a scope without objects. */
  Rules NONE = facts -> {};

  /** Passes on each fact. Facts with the same key come in the same order each time. */
  void compute(Consumer<Fact> facts);
}
