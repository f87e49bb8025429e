package dev.hookline.factstore;

import dev.hookline.facts.row.FactSink;

/** The computation of one scope's facts, bound to the scope's objects and ready to run. */
interface ScopeComputation {
  /** The computation of a scope without objects, which produces no facts. */
  ScopeComputation NONE = facts -> {};

  /**
   * Adds the facts to the sink. An incremental computation also retracts facts that it added in
   * earlier calls and that may now be outdated.
   */
  void compute(FactSink facts);
}
