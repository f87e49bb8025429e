package dev.hookline.testsupport.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.testsupport.report.Result.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Appends a {@link Result} to a file whenever a test starts or ends. After a crash of the JVM, the
 * file still shows which test was running.
 *
 * <p>The configuration parameter {@code hookline.test.results} names the file, which must exist.
 * Without that parameter, as under Maven, this listener does nothing.
 */
public final class ResultRecorder implements TestExecutionListener {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_CAUSES = 4;
  private static final Pattern JQWIK_SEED = Pattern.compile("(?m)^seed = (\\S+)");

  private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();
  private final Map<TestIdentifier, String> headlines = new ConcurrentHashMap<>();
  private final Map<TestIdentifier, String> seeds = new ConcurrentHashMap<>();
  private TestPlan plan;

  @Override
  public void testPlanExecutionStarted(TestPlan testPlan) {
    plan = testPlan;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    startNanos.put(test, System.nanoTime());
    record(test, Status.STARTED, "");
  }

  /**
   * Records a skipped test or class. For a class it also records each of its tests, so that the
   * totals include them.
   */
  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    record(test, Status.SKIPPED, reason);
    plan.getChildren(test).stream()
        .filter(child -> !startNanos.containsKey(child))
        .forEach(child -> executionSkipped(child, reason));
  }

  @Override
  public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
    for (Map.Entry<String, String> pair : entry.getKeyValuePairs().entrySet()) {
      System.out.println(pair.getKey() + ": " + pair.getValue());
      Matcher seed = JQWIK_SEED.matcher(pair.getValue());
      if (pair.getKey().equals("headline")) {
        headlines.put(test, pair.getValue());
      } else if (seed.find()) {
        seeds.put(test, "\nseed " + seed.group(1));
      }
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    Throwable error = result.getThrowable().orElse(null);
    if (error == null) {
      record(test, Status.PASSED, headlines.getOrDefault(test, ""));
    } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      executionSkipped(test, String.valueOf(error.getMessage()).replace("Assumption failed: ", ""));
    } else {
      record(test, Status.FAILED, describe(error) + seeds.getOrDefault(test, ""));
    }
  }

  /**
   * Formats a failure with its message, its causes, and the innermost stack frame that is in a test
   * class.
   */
  private static String describe(Throwable error) {
    boolean isAssertion = error instanceof AssertionError && error.getMessage() != null;
    String text = (isAssertion ? error.getMessage() : error.toString()).strip();
    Throwable cause = error.getCause();
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
      text += "\ncaused by " + cause;
    }
    for (StackTraceElement frame : error.getStackTrace()) {
      if (frame.getClassName().matches("dev\\.hookline\\..*(Test|IT|Contract|Checks)(\\$.*)?")) {
        return text + "\nat " + frame.getFileName() + ":" + frame.getLineNumber();
      }
    }
    return text;
  }

  private synchronized void record(TestIdentifier test, Status status, String text) {
    String file = plan.getConfigurationParameters().get("hookline.test.results").orElse("");
    if (file.isEmpty()) {
      return;
    }
    List<String> names = new ArrayList<>();
    for (var node = test; node.getParentId().isPresent(); node = plan.getParent(node).get()) {
      names.add(0, node.getDisplayName());
    }
    var segments = test.getUniqueIdObject().getSegments();
    // A skipped parameterized method has no invocations, and counts as one test.
    boolean isSkippedMethod =
        status == Status.SKIPPED && test.getSource().orElse(null) instanceof MethodSource;
    long now = System.nanoTime();
    Result result =
        new Result(
            test.getUniqueId(),
            segments.size() > 1 ? segments.get(1).getValue() : test.getDisplayName(),
            String.join(" > ", names.subList(Math.min(1, names.size()), names.size())),
            test.isTest() || isSkippedMethod,
            status,
            (now - startNanos.getOrDefault(test, now)) / 1_000_000,
            text);
    System.out.println(Instant.now() + " " + status + " " + result.title() + " " + text);
    try {
      // Unlike Files.writeString, getBytes accepts an unpaired surrogate in a test's name.
      Files.write(Path.of(file), (JSON.writeValueAsString(result) + "\n").getBytes(UTF_8), APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
