package dev.hookline.sink.clickhouse;

import java.io.IOException;
import java.util.List;

/**
 * Thrown if the target table, its views, the server or the user does not support the sink's {@link
 * DeliveryMode}.
 */
public final class TargetValidationException extends IOException {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // the result of List.copyOf is serializable
  private final List<String> problems;

  /**
   * Creates the exception.
   *
   * @param table the table's name, as {@code database.table}
   * @param problems at least one validation error, each of which says how to fix it
   */
  public TargetValidationException(String table, List<String> problems) {
    super("the sink cannot write to table " + table + ": " + String.join("; ", problems));
    this.problems = List.copyOf(problems);
  }

  /** Returns all validation errors, each of which says how to fix it. */
  public List<String> problems() {
    return problems;
  }
}
