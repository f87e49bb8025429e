package dev.hookline.provider;

import dev.hookline.contract.EventIdentity;

/** Validates labels: the ids and event types that a sender supplies. */
public final class LabelValidator {

  private static final String LIMITS =
      "must be 1 to "
          + EventIdentity.MAX_EVENT_ID_LENGTH
          + " printable ASCII characters without spaces";

  private LabelValidator() {}

  /**
   * Returns whether the value consists of 1 to 255 printable ASCII characters without spaces.
   * Returns false for null.
   */
  public static boolean isLabel(String value) {
    return EventIdentity.isEventId(value);
  }

  /**
   * Returns the error message for a missing or invalid id or event type.
   *
   * @param name the header or field, such as {@code header X-GitHub-Event}
   */
  public static String errorMessage(String name, boolean missing) {
    return name + (missing ? " is missing; it " : " ") + LIMITS;
  }
}
