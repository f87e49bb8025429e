package dev.hookline.importer;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * What is to be imported from a provider.
 *
 * @param keys of its events
 * @param now its time when the plan was made
 * @param redeliveryWindow how long after an event its webhook can be sent
 * @param steps in order
 */
public record ImportPlan(EventKeys keys, Instant now, Duration redeliveryWindow, List<Step> steps) {

  /**
   * A part that can fail alone, and is repeated as a whole after a kill.
   *
   * @param name unique, such as {@code acme/shop: issues}
   * @param work offers the events
   */
  public record Step(String name, Consumer<MissingEvents> work) {}
}
