package dev.hookline.testsupport.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.testsupport.report.Result.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The test results and the log of one JVM that {@code ./hookline test} has started.
 *
 * @param results one result for each test and each JUnit container (such as a test class). A failed
 *     test is reported as failed unless a rerun passed.
 * @param flaky the tests that failed, and passed when they ran again
 */
record JvmRun(Path log, List<Result> results, List<Result> flaky) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Reads the results from the directory to which a test JVM wrote them. If the JVM crashed, timed
   * out or found no test, the results always include a failure.
   */
  static JvmRun read(Path directory) throws IOException {
    Map<String, Result> latest = new LinkedHashMap<>();
    List<Result> flaky = new ArrayList<>();
    for (String line : Files.readAllLines(directory.resolve("results.jsonl"))) {
      Result result = JSON.readValue(line, Result.class);
      String key = result.id() + result.name();
      Result previous = latest.get(key);
      // A failure is replaced only by a rerun that passes, not by one that is skipped or crashes.
      if (previous == null || previous.status() != Status.FAILED) {
        latest.put(key, result);
      } else if (result.status() == Status.PASSED) {
        flaky.add(latest.put(key, result));
      }
    }
    List<Result> results = new ArrayList<>(latest.values());
    String exitCode = Files.readString(directory.resolve("exit-code")).strip();
    Result running =
        results.stream()
            .filter(result -> result.status() == Status.STARTED)
            .reduce((outer, inner) -> inner)
            .orElse(null);
    String crash =
        exitCode.equals("124")
            ? "The JVM did not end within its time limit."
            : "The JVM ended unexpectedly, with exit code " + exitCode + ".";
    String jvm = directory.getFileName().toString();
    boolean hasFailure = results.stream().anyMatch(result -> result.status() == Status.FAILED);
    if (running != null) {
      results.add(failure(running.className(), running.name(), crash));
    } else if (!hasFailure && !exitCode.equals("0")) {
      results.add(failure(jvm, "", crash));
    } else if (!hasFailure && results.stream().noneMatch(Result::isTest)) {
      results.add(failure(jvm, "", "The launcher found no test."));
    }
    return new JvmRun(directory.resolve("output.log"), results, flaky);
  }

  private static Result failure(String className, String name, String text) {
    return new Result("", className, name, false, Status.FAILED, 0, text);
  }

  List<Result> failures() {
    return results.stream().filter(result -> result.status() == Status.FAILED).toList();
  }
}
