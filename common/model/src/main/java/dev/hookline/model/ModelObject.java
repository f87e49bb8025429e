package dev.hookline.model;

/**
 * A row of an object table. Each implementation is a record whose first component is the origin.
 * Its constructor applies the {@link Limits}.
 */
public interface ModelObject {

  /** Returns the event that this state of the object comes from. */
  Origin origin();
}
