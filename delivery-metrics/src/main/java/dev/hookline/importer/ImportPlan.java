package dev.hookline.importer;

import dev.hookline.reconciler.EventKeyReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * The steps of an import from one provider.
 *
 * @param keys derives the keys by which an imported event is matched with a stored one
 * @param now the provider's time when the plan was made
 * @param redeliveryWindow how long after an event its webhook can still be delivered
 * @param steps the steps in order
 * @param ping sends a simple request, and throws if the provider is down
 */
public record ImportPlan(
    EventKeyReader keys, Instant now, Duration redeliveryWindow, List<Step> steps, Runnable ping) {

  /**
   * A unit of work that can fail independently. An interrupted step restarts from its beginning.
   *
   * @param name the name shown to the user, such as {@code issues of acme/shop}
   * @param key identifies the step across imports, even if another repository takes over the name
   * @param work emits the events
   */
  public record Step(String name, String key, Consumer<MissingEventSender> work) {}
}
