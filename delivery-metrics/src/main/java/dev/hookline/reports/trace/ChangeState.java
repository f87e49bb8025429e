package dev.hookline.reports.trace;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.hookline.reports.trace.TracePage.Status;
import java.util.Locale;

/** How far a change has come on its way to production. */
public enum ChangeState {
  DRAFT("Draft", ""),
  WAITING_FOR_REVIEW("Not reviewed yet", ""),
  IN_REVIEW("In review", ""),
  APPROVED("Approved", ""),
  CLOSED("Closed", ""),
  MERGED("Not live yet", "warning"),
  PARTLY_LIVE("Partly live", "warning"),
  LIVE("Live", "good"),
  ROLLED_BACK("Rolled back", "bad"),
  REVERTED("Reverted", "bad");

  private final String title;
  private final String level;

  ChangeState(String title, String level) {
    this.title = title;
    this.level = level;
  }

  /** Returns the name in {@code hookline where --json}, such as {@code partly live}. */
  @JsonValue
  public String jsonName() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns the label and the colour level with which the web page shows this state. */
  public Status tag() {
    return new Status(title, level);
  }
}
