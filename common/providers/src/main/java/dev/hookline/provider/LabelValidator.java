package dev.hookline.provider;

import dev.hookline.contract.EventIdentity;

/** Validates labels: the ids and event types that a sender supplies. */
public final class LabelValidator {

  private static final String LIMITS =
      "must be 1 to "
          + EventIdentity.MAX_EVENT_ID_LENGTH
          + " printable ASCII characters without spaces";

  private LabelValidator() {}

  /** Returns whether the value is a valid label; false for null. */
  public static boolean isLabel(String value) {
    return EventIdentity.isEventId(value);
  }

  /**
   * Returns the error for a missing or invalid label.
   *
   * @param name the header or field, such as {@code header X-GitHub-Event}
   */
  public static String errorMessage(String name, boolean missing) {
    return name + (missing ? " is missing; it " : " ") + LIMITS;
  }
}
