package dev.hookline.model;

/**
 * The state of something that events are about, such as a pull request, as one table row. Each
 * implementation is a Java record that starts with an {@link Origin}, and whose constructor
 * truncates values to the {@link Limits}.
 */
public interface ModelObject {

  /** Returns the event that this state of the object comes from. */
  Origin origin();
}
