package dev.hookline.provider;

import dev.hookline.contract.RejectReason;
import java.util.function.Function;

/** The result of normalizing a record. Invalid input is a result, not an exception. */
public sealed interface NormalizeResult {
  /** Calls the function for this case and returns its result. */
  <T> T match(Function<Normalized, T> normalized, Function<Unreadable, T> unreadable);

  /** A normalized event. Its type may be unknown. */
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
