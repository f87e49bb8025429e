package dev.hookline.testreport;

/**
 * The status of one test or test container, which is one line of a results file.
 *
 * @param id JUnit's unique id of the test or its container
 * @param className the qualified name of the top-level class, or the name of the test engine
 * @param name the display names below that class; empty for the class itself
 * @param isTest false for a container, such as a class
 * @param text the failure, the reason for a skip, or a one-line result that a passed test has
 *     published for the summary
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
