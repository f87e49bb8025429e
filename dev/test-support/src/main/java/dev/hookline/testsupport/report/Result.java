package dev.hookline.testsupport.report;

/**
 * The status of one test or JUnit container, such as a class, stored as one line of a results file.
 *
 * @param id JUnit's unique id of the test or container
 * @param className the qualified name of the top-level class, or the name of the test engine
 * @param name the path of display names within the class, joined by {@code " > "}; empty for the
 *     class itself
 * @param isTest false for a container
 * @param text the failure, the reason for a skip, or the line that a passed test has published for
 *     the summary as a {@code headline} report entry
 */
record Result(
    String id,
    String className,
    String name,
    boolean isTest,
    Status status,
    long millis,
    String text) {

  enum Status {
    STARTED,
    PASSED,
    FAILED,
    SKIPPED
  }

  String simpleClassName() {
    return className.replaceAll(".*\\.|\\$.*", "");
  }

  String title() {
    return simpleClassName() + (name.isEmpty() ? "" : " > " + name);
  }

  /**
   * Returns whether this result belongs to a test class or one of its tests, rather than to a test
   * engine.
   */
  boolean hasClass() {
    return className.contains(".");
  }
}
