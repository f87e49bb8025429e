package dev.hookline.facts.row;

/**
 * A row of a fact table. Each implementation is a record whose fields are the table's columns, in
 * any order. A nested record groups columns and adds no prefix to their names; it is never null.
 */
public interface Fact {

  String org();
}
