package dev.hookline.worker;

/**
 * The state of a task, as {@code /tasks} reports it.
 *
 * @param state {@code running}, {@code failing} or {@code off}
 * @param detail the error, the warning, or why the task is off; may be empty
 */
public record TaskStatus(String name, String state, String detail) {

  static final String RUNNING = "running";
  static final String FAILING = "failing";
  static final String OFF = "off";

  String text() {
    return name + " is " + state + (detail.isEmpty() ? "" : ": " + detail);
  }
}
