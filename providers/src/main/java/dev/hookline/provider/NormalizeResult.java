package dev.hookline.provider;

import dev.hookline.contract.RejectReason;
import java.util.function.Function;

/** The result of normalizing a record. Invalid input is a result, not an exception. */
public sealed interface NormalizeResult {
  /** Calls the function that matches this result's type, and returns its value. */
  <T> T match(Function<Normalized, T> normalized, Function<Unreadable, T> unreadable);

  /** A successfully normalized event, even if its event type is unknown to the provider. */
  record Normalized(NormalizedEvent event) implements NormalizeResult {
    @Override
    public <T> T match(Function<Normalized, T> normalized, Function<Unreadable, T> unreadable) {
      return normalized.apply(this);
    }
  }

  /**
   * A record that must be rejected.
   *
   * @param detail a human-readable error
   */
  record Unreadable(RejectReason reason, String detail) implements NormalizeResult {
    @Override
    public <T> T match(Function<Normalized, T> normalized, Function<Unreadable, T> unreadable) {
      return unreadable.apply(this);
    }
  }
}
