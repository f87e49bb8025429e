package dev.hookline.facts.row;

/** A row of a fact table. Each implementation is a record whose components are the columns. */
public interface Fact {

  /** Returns the organisation. */
  String org();
}
