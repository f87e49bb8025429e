package dev.hookline.chaos.checker;

import java.util.List;

/**
 * Verifies one guarantee by comparing what the senders sent with a snapshot of ClickHouse's tables.
 * A checker is a pure function.
 */
public interface Checker {

  /** Returns all violations, in a stable order. */
  List<Violation> check(Observations observed);

  /** Returns the checker's name as reports show it, such as {@code NoLoss}. */
  default String name() {
    return getClass().getSimpleName();
  }

  default Violation violation(String subject, String text) {
    return new Violation(name(), subject, text);
  }
}
