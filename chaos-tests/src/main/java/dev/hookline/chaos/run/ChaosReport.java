package dev.hookline.chaos.run;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.hookline.chaos.mutants.Trial;
import dev.hookline.chaos.nemesis.Done;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of a run. Its fields are those of the JSON report; docs/chaos-reference.md explains
 * them.
 */
public final class ChaosReport {

  /** Of one schedule there may be thousands. The evidence has them all. */
  private static final int MOST_FINDINGS = 50;

  private static final ObjectMapper JSON =
      new ObjectMapper()
          .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
          .enable(SerializationFeature.INDENT_OUTPUT);

  private final long seed;
  private final String commit;
  private boolean complete;
  private int schedules;
  private final List<Long> seeds = new ArrayList<>();
  private final Faults faults = new Faults();
  private Deliveries deliveries = new Deliveries(0, 0, 0, 0);
  private long rows;
  private long lost;
  private long duplicated;
  private long invented;
  private long payloadMismatch;
  private long viewDifference;
  private long aggregateDifference;
  private long objectDifference;
  private final Map<String, Tally> recoverySeconds = new TreeMap<>();
  private final Map<String, Integer> revived = new TreeMap<>();
  private final Mutants mutants = new Mutants();
  private final Map<String, String> skipped = new TreeMap<>();
  private final List<Finding> failures = new ArrayList<>();
  private final List<Finding> undecided = new ArrayList<>();

  /** Faults that were started, that did harm for certain, and that started with another. */
  private static final class Faults {
    private int injected;
    private int bit;
    private int atOnce;
    private final Map<String, Integer> byKind = new TreeMap<>();
  }

  private static final class Mutants {
    private int total;
    private int caught;
    private final List<String> survivors = new ArrayList<>();
  }

  /**
   * What senders did.
   *
   * @param sent deliveries that were tried
   * @param acknowledged those with a 2xx
   * @param unknown those without a 2xx that may have been accepted
   * @param redelivered attempts beyond a delivery's first
   */
  record Deliveries(long sent, long acknowledged, long unknown, long redelivered) {
    Deliveries plus(Deliveries other, int sign) {
      return new Deliveries(
          sent + sign * other.sent,
          acknowledged + sign * other.acknowledged,
          unknown + sign * other.unknown,
          redelivered + sign * other.redelivered);
    }
  }

  /**
   * Something that is wrong, or that kept the run from deciding.
   *
   * @param checker which found it; {@code run} for the run itself
   * @param reproduce the command that does the same again
   */
  private record Finding(long seed, String checker, String text, String reproduce) {}

  /**
   * An empty report.
   *
   * @param seed the first
   * @param root the checkout, for the commit
   */
  public ChaosReport(long seed, Path root) {
    this.seed = seed;
    this.commit = CodeVersion.of(root);
  }

  /** Adds a schedule. It counts only when a fault bit: without one nothing was tested. */
  void add(ScheduleResult result, String reproduce) {
    faults.injected += result.done().size();
    faults.atOnce += result.atOnce();
    List<Done> bit = result.done().stream().filter(Done::bit).toList();
    faults.bit += bit.size();
    bit.forEach(one -> faults.byKind.merge(one.fault().kind().label(), 1, Integer::sum));
    if (!bit.isEmpty()) {
      schedules++;
      seeds.add(result.seed());
    }
    deliveries = deliveries.plus(result.deliveries(), 1);
    rows += result.rows();
    lost += count(result, "NoLoss");
    duplicated += count(result, "NoDuplicates");
    invented += count(result, "NothingInvented");
    payloadMismatch += count(result, "PayloadIntact");
    viewDifference += count(result, "ViewsAgree");
    aggregateDifference += count(result, "AggregatesAgree");
    objectDifference += count(result, "ObjectsAgree");
    result
        .recoverySeconds()
        .forEach(
            (kind, time) -> recoverySeconds.computeIfAbsent(kind, any -> new Tally()).add(time));
    result.revived().forEach((part, times) -> revived.merge(part, times, Integer::sum));
    result.violations().stream()
        .limit(MOST_FINDINGS)
        .map(
            one ->
                new Finding(
                    result.seed(), one.checker(), one.subject() + ": " + one.text(), reproduce))
        .forEach(failures::add);
    result.undecided().forEach(why -> addUndecided(result.seed(), why, reproduce));
  }

  private static long count(ScheduleResult result, String checker) {
    return result.violations().stream().filter(one -> one.checker().equals(checker)).count();
  }

  void addUndecided(long ofSeed, String why, String reproduce) {
    undecided.add(new Finding(ofSeed, "run", why, reproduce));
  }

  /** Notes a kind of fault that cannot be done here. */
  void skip(String kind, String why) {
    skipped.put(kind, why);
  }

  /** Adds the mutants that were tried. */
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

  /** Marks the run as complete. */
  public void complete() {
    complete = true;
  }

  /**
   * 0 all is well; 1 something is wrong; 2 undecided: a fault did not bite, none did at all, or the
   * run was broken off.
   */
  public int exitCode() {
    if (!failures.isEmpty()) {
      return ExitCode.CHECK_FAILED;
    }
    boolean something = schedules + mutants.total > 0;
    return something && undecided.isEmpty() && complete ? ExitCode.OK : ExitCode.ERROR;
  }

  /** The report as JSON. */
  public String json() {
    try {
      return JSON.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a report that is no JSON", e);
    }
  }

  /**
   * Writes the JSON.
   *
   * @throws HooklineException when the file cannot be written
   */
  public void write(Path file) {
    if (Files.isDirectory(file)) {
      throw HooklineException.error("--report " + file + " is a folder: name a file in it");
    }
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.writeString(file, json() + "\n");
    } catch (IOException e) {
      throw HooklineException.error("cannot write the report " + file + ": " + e.getMessage(), e);
    }
  }

  /** A few lines for a person. */
  public String text() {
    StringBuilder text = new StringBuilder();
    if (mutants.total > 0) {
      text.append("mutants    %d of %d caught%n".formatted(mutants.caught, mutants.total));
    }
    if (faults.injected > 0) {
      text.append(
          """
          commit     %s
          schedules  %d, seeds %s
          faults     %d of %d bit, %d started together with another: %s
          deliveries %d, %d acknowledged, %d unknown; %d rows
          wrong      %d lost, %d duplicated, %d invented, %d payloads, %d views, %d aggregates, %d objects
          """
              .formatted(
                  commit,
                  schedules,
                  seeds,
                  faults.bit,
                  faults.injected,
                  faults.atOnce,
                  faults.byKind,
                  deliveries.sent,
                  deliveries.acknowledged,
                  deliveries.unknown,
                  rows,
                  lost,
                  duplicated,
                  invented,
                  payloadMismatch,
                  viewDifference,
                  aggregateDifference,
                  objectDifference));
    }
    skipped.forEach((kind, why) -> text.append("skipped    %s: %s%n".formatted(kind, why)));
    failures.forEach(one -> append(text, "WRONG", one));
    undecided.forEach(one -> append(text, "UNDECIDED", one));
    return text.toString();
  }

  private static void append(StringBuilder text, String what, Finding one) {
    text.append(
        "%s: seed %d, %s: %s; again with: %s%n"
            .formatted(what, one.seed, one.checker, one.text, one.reproduce));
  }
}
