package dev.hookline.chaos.run;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.chaos.checker.ClaimsAreTrue;
import dev.hookline.chaos.checker.StallIsReported;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.mutants.Trial;
import dev.hookline.chaos.nemesis.FaultResult;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.schema.ApplicationSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Formatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The result of a run. Its fields form the JSON report; see chaos-tests/README.md#the-report. */
public final class ChaosReport {

  /**
   * The maximum number of violations that the report lists for one schedule. The {@link
   * FailureDump} lists all of them.
   */
  private static final int MAX_FINDINGS = 50;

  private static final ObjectMapper JSON =
      new ObjectMapper()
          .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .setVisibility(PropertyAccessor.FIELD, Visibility.ANY);

  private static final List<Counter> COUNTERS =
      List.of(
          new Counter("NoLoss", "lost", "lost"),
          new Counter("NoDuplicates", "duplicated", "duplicated"),
          new Counter("NothingInvented", "invented", "invented"),
          new Counter("PayloadIntact", "payload_mismatch", "payloads"),
          new Counter("ViewsAgree", "view_difference", "views"),
          new Counter("AggregatesAgree", "aggregate_difference", "aggregates"),
          new Counter("ObjectsAgree", "object_difference", "objects"),
          new Counter(ClaimsAreTrue.NAME, "false_claims", "false claims"),
          new Counter(StallIsReported.NAME, "unreported_stalls", "unreported stalls"));

  private final long seed;
  private final String commit;
  private boolean complete;
  private int schedules;
  private final List<Long> seeds = new ArrayList<>();
  private final FaultCounts faults = new FaultCounts();
  private DeliveryCounts deliveries = new DeliveryCounts(0, 0, 0, 0);
  private long rows;
  private StatusCounts status = StatusCounts.NONE;
  @JsonIgnore private final Map<Counter, Long> violations = new LinkedHashMap<>();
  private final Map<String, List<Double>> recoverySeconds = new TreeMap<>();
  private final Map<String, List<Double>> rowsFlowSeconds = new TreeMap<>();
  private final Map<String, Integer> restarted = new TreeMap<>();
  private final MutantCounts mutants = new MutantCounts();
  private final Map<String, String> skipped = new TreeMap<>();
  private final List<Finding> failures = new ArrayList<>();
  private final List<Finding> inconclusive = new ArrayList<>();

  /**
   * Defines how the report shows the number of a checker's violations: under {@code field} in the
   * JSON, and under {@code label} in the text.
   */
  private record Counter(String checker, String field, String label) {}

  private static final class FaultCounts {
    private int injected;
    private int effective;
    private int concurrent;
    private final Map<String, Integer> byKind = new TreeMap<>();
  }

  private static final class MutantCounts {
    private int total;
    private int caught;
    private final List<String> survivors = new ArrayList<>();
  }

  private record Finding(long seed, String checker, String text, String reproduce) {

    String line(String verdict) {
      return "%s: seed %d, %s: %s; reproduce: %s%n"
          .formatted(verdict, seed, checker, text, reproduce);
    }
  }

  /**
   * Creates an empty report, which records the git commit that is checked out in {@code checkout}.
   */
  public ChaosReport(long firstSeed, Path checkout) {
    this.seed = firstSeed;
    this.commit = commitOf(checkout);
    COUNTERS.forEach(counter -> violations.put(counter, 0L));
    if (ApplicationSchema.INSTALLED.isPresent()) {
      violations.put(new Counter(FactsAgree.NAME, "fact_difference", "facts"), 0L);
    }
  }

  /**
   * Adds the result of a schedule. The report's {@code schedules} field counts it only if at least
   * one fault took effect.
   */
  void add(ScheduleResult result, String reproduce) {
    List<FaultResult> effective = result.faults.stream().filter(FaultResult::tookEffect).toList();
    faults.injected += result.faults.size();
    faults.concurrent += result.concurrentFaults;
    faults.effective += effective.size();
    effective.forEach(fault -> faults.byKind.merge(fault.fault().kind().label(), 1, Integer::sum));
    if (!effective.isEmpty()) {
      schedules++;
      seeds.add(result.seed);
    }
    deliveries = deliveries.plus(result.deliveries);
    rows += result.newRows;
    status = status.plus(result.status);
    violations.replaceAll((counter, count) -> count + result.countViolations(counter.checker()));
    result.recoverySeconds.forEach(
        (kind, time) -> recoverySeconds.computeIfAbsent(kind, k -> new ArrayList<>()).add(time));
    result.rowsFlowSeconds.forEach(
        (kind, time) -> rowsFlowSeconds.computeIfAbsent(kind, k -> new ArrayList<>()).add(time));
    result.restarted.forEach(process -> restarted.merge(process, 1, Integer::sum));
    for (Violation violation : result.violations.stream().limit(MAX_FINDINGS).toList()) {
      String text = violation.subject() + ": " + violation.text();
      failures.add(new Finding(result.seed, violation.checker(), text, reproduce));
    }
    result.inconclusive.forEach(reason -> addInconclusive(result.seed, reason, reproduce));
  }

  public void add(List<Trial> trials) {
    for (Trial trial : trials) {
      mutants.total++;
      if (trial.failures().isEmpty()) {
        mutants.caught++;
      } else {
        mutants.survivors.add(trial.mutant().label());
      }
      for (String failure : trial.failures()) {
        failures.add(new Finding(seed, "mutants", failure, "./hookline chaos --mutants"));
      }
    }
  }

  void addInconclusive(long scheduleSeed, String reason, String reproduce) {
    inconclusive.add(new Finding(scheduleSeed, "run", reason, reproduce));
  }

  void skip(String kind, String reason) {
    skipped.put(kind, reason);
  }

  public void complete() {
    complete = true;
  }

  /** Returns 0 if the run passed, 1 if it failed, and 2 if it is inconclusive or incomplete. */
  public int exitCode() {
    if (!failures.isEmpty()) {
      return ExitCode.CHECK_FAILED;
    }
    boolean tested = schedules + mutants.total > 0;
    return tested && inconclusive.isEmpty() && complete ? ExitCode.OK : ExitCode.ERROR;
  }

  public String json() {
    ObjectNode json = JSON.valueToTree(this);
    ObjectNode recovery = json.putObject("recovery_seconds");
    recoverySeconds.forEach((kind, seconds) -> recovery.set(kind, summary(seconds)));
    ObjectNode rowsFlow = json.putObject("rows_flow_seconds");
    rowsFlowSeconds.forEach((kind, seconds) -> rowsFlow.set(kind, summary(seconds)));
    violations.forEach((counter, count) -> json.put(counter.field(), count));
    return json.toPrettyString();
  }

  /**
   * Returns the count, median and maximum of the durations. For an even count, the median is the
   * upper of the two middle values.
   */
  private static ObjectNode summary(List<Double> seconds) {
    List<Double> sorted = seconds.stream().sorted().toList();
    return JSON.createObjectNode()
        .put("n", sorted.size())
        .put("median", sorted.get(sorted.size() / 2))
        .put("max", Collections.max(sorted));
  }

  public void write(Path file) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.writeString(file, json() + "\n");
    } catch (IOException e) {
      throw HooklineException.error("cannot write the report " + file + ": " + e.getMessage(), e);
    }
  }

  /** Formats a summary for the terminal. */
  public String text() {
    Formatter text = new Formatter(Locale.ROOT);
    if (mutants.total > 0) {
      text.format("mutants    %d of %d caught%n", mutants.caught, mutants.total);
    }
    if (faults.injected > 0) {
      text.format("commit     %s%n", commit);
      text.format("schedules  %d, seeds %s%n", schedules, seeds);
      text.format(
          "faults     %d of %d took effect, %d concurrent: %s%n",
          faults.effective, faults.injected, faults.concurrent, faults.byKind);
      text.format(
          "deliveries %d, %d acknowledged, %d unknown; %d rows%n",
          deliveries.sent(), deliveries.acknowledged(), deliveries.unknown(), rows);
      text.format(
          "status     %d samples, %d unknown; %d claims checked; longest unreported stall %.0f s%n",
          status.samples(),
          status.unknown(),
          status.claimsChecked(),
          status.longestUnreportedSeconds());
      StringJoiner counts = new StringJoiner(", ");
      violations.forEach((counter, count) -> counts.add(count + " " + counter.label()));
      text.format("violations %s%n", counts);
    }
    rowsFlowSeconds.forEach(
        (kind, seconds) ->
            text.format("rows flow  at most %.0f s after %s%n", Collections.max(seconds), kind));
    skipped.forEach((kind, reason) -> text.format("skipped    %s: %s%n", kind, reason));
    failures.forEach(finding -> text.format("%s", finding.line("FAILED")));
    inconclusive.forEach(finding -> text.format("%s", finding.line("INCONCLUSIVE")));
    return text.toString();
  }

  /**
   * Returns the short commit hash, followed by {@code +changes} if there are uncommitted changes.
   * Returns {@code unknown} if git fails.
   */
  private static String commitOf(Path checkout) {
    ProcessBuilder git =
        new ProcessBuilder("git", "describe", "--always", "--exclude=*", "--dirty=+changes")
            .directory(checkout.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (var output = git.start().inputReader(StandardCharsets.UTF_8)) {
      return Objects.requireNonNullElse(output.readLine(), "unknown");
    } catch (IOException e) {
      return "unknown";
    }
  }
}
