package dev.hookline.simulator.organisation;

/** The workflow statuses of the simulated Jira. All except {@link #DONE} count as open. */
public enum JiraStatus {
  TO_DO("10000", "To Do", "new"),

  IN_PROGRESS("10001", "In Progress", "indeterminate"),

  IN_REVIEW("10002", "In Review", "indeterminate"),

  DONE("10003", "Done", "done");

  private final String id;
  private final String label;
  private final String category;

  JiraStatus(String id, String label, String category) {
    this.id = id;
    this.label = label;
    this.category = category;
  }

  /** Returns the id, which Jira writes as a string of digits. */
  public String id() {
    return id;
  }

  String label() {
    return label;
  }

  Json json() {
    return Json.of("id", id, "name", label, "statusCategory", Json.of("key", category));
  }
}
