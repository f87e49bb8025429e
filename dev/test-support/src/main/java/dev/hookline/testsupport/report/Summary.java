package dev.hookline.testsupport.report;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.hookline.testsupport.report.Result.Status;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Prints the summary at the end of {@code ./hookline test}: the one-line results that tests have
 * published, skipped and flaky tests, the slowest classes, failures and totals.
 */
public final class Summary {
  private static final int MAX_FAILURES = 20;
  private static final int MAX_MESSAGE_LINES = 24;
  private static final int MAX_LINE_LENGTH = 300;
  private static final int SLOWEST_CLASSES = 5;

  private final List<JvmRun> runs;
  private final PrintStream out;

  Summary(List<JvmRun> runs, PrintStream out) {
    this.runs = runs;
    this.out = out;
  }

  /**
   * Prints the summary, and exits with 0 only if at least one test has passed and nothing has
   * failed.
   *
   * @param arguments first, one string of options to append to the printed command for rerunning a
   *     failed test; then the results directory of each test JVM
   */
  public static void main(String[] arguments) throws IOException {
    List<JvmRun> runs = new ArrayList<>();
    for (String directory : List.of(arguments).subList(1, arguments.length)) {
      runs.add(JvmRun.read(Path.of(directory)));
    }
    System.exit(new Summary(runs, System.out).print(arguments[0]) ? 0 : 1);
  }

  /** Prints the summary, and returns whether the run was successful. */
  boolean print(String options) {
    section("Proven on real parts", tests(Status.PASSED).map(Result::text));
    section("Skipped", skips());
    section(
        "Flaky: failed once, and then passed",
        runs.stream().flatMap(run -> run.flaky().stream().map(r -> r.title() + ", " + run.log())));
    section("Slowest classes", slowestClasses());
    int failed = 0;
    for (JvmRun run : runs) {
      for (Result failure : run.failures()) {
        if (++failed <= MAX_FAILURES) {
          printFailure(failure, options, run.log());
        }
      }
    }
    long passed = tests(Status.PASSED).count();
    out.println();
    if (failed > MAX_FAILURES) {
      out.printf("The logs have %d more failures.%n", failed - MAX_FAILURES);
    } else if (passed + failed == 0) {
      out.println("All tests were skipped.");
    }
    out.printf("%d passed, %d failed, %d skipped%n", passed, failed, tests(Status.SKIPPED).count());
    return passed > 0 && failed == 0;
  }

  private Stream<String> skips() {
    return tests(Status.SKIPPED)
        .collect(groupingBy(Result::text, TreeMap::new, toList()))
        .values()
        .stream()
        .map(
            tests ->
                "%3d  %s (%s)"
                    .formatted(
                        tests.size(),
                        tests.get(0).text().lines().findFirst().orElse("no reason"),
                        classNames(tests)));
  }

  private static String classNames(List<Result> tests) {
    List<String> names = tests.stream().map(Result::simpleClassName).distinct().toList();
    return names.size() > 2 ? names.size() + " classes" : String.join(", ", names);
  }

  private Stream<String> slowestClasses() {
    return results()
        .filter(result -> result.hasClass() && result.name().isEmpty())
        .sorted(comparingLong(Result::millis).reversed())
        .limit(SLOWEST_CLASSES)
        .map(result -> "%3d s  %s".formatted(result.millis() / 1000, result.title()));
  }

  private void printFailure(Result failure, String options, Path log) {
    List<String> lines = new ArrayList<>(failure.text().lines().toList());
    if (lines.size() > MAX_MESSAGE_LINES) {
      // Cut out the middle, because the last lines have the source location and the seed.
      lines.subList(MAX_MESSAGE_LINES / 2, lines.size() - MAX_MESSAGE_LINES / 2).clear();
      lines.add(MAX_MESSAGE_LINES / 2, "[...]");
    }
    if (failure.hasClass()) {
      lines.add("repeat:   ./hookline test " + failure.simpleClassName() + options);
    }
    lines.add("full log: " + log);
    section("FAILED " + failure.title(), lines.stream());
  }

  private void section(String heading, Stream<String> lines) {
    String body =
        lines
            .filter(line -> !line.isEmpty())
            .map(line -> "  " + line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)) + "\n")
            .collect(joining());
    if (!body.isEmpty()) {
      out.print("\n" + heading + "\n" + body);
    }
  }

  private Stream<Result> tests(Status status) {
    return results().filter(result -> result.isTest() && result.status() == status);
  }

  private Stream<Result> results() {
    return runs.stream().flatMap(run -> run.results().stream());
  }
}
