package dev.hookline.factstore;

import dev.hookline.facts.row.FactSink;

/** The call of the rules for one scope, with its loaded objects. */
interface Rules {
  /** Those of a scope without objects. */
  Rules NONE = facts -> {};

  /** Adds the facts, and retracts those of its earlier calls that may be outdated. */
  void compute(FactSink facts);
}
