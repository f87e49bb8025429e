package dev.hookline.factstore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.watermark.Stage;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads up to which time the worker has computed the facts, and which scopes have failed. It needs
 * only the read-only analyst user.
 */
public final class FactProgress {

  /** The advice shown to the user if the facts do not advance. */
  public static final String ADVICE =
      "The worker computes them. If this lasts, see 'hookline logs worker'.";

  /**
   * The lag above which the facts are reported as behind. An idle worker stays below it, because it
   * publishes its progress about every 12 seconds.
   */
  public static final Duration MAX_AGE = Duration.ofSeconds(30);

  /** The value of {@code org} that means all organisations, here and in {@code fact_progress}. */
  public static final String ALL = Stage.ALL_ORGANISATIONS;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final int MAX_NAMED_ORGANISATIONS = 5;

  /**
   * Selects the watermark of each organisation. Times in the future come from a wrong clock and are
   * ignored. The UNION guarantees a row for {@link #ALL} even if the table is empty.
   */
  private static final Sql PROGRESS =
      Sql.of(
          """
          SELECT org, toUnixTimestamp64Milli(now64(3)) AS now, max(millis) AS current
          FROM (SELECT org, toUnixTimestamp64Milli(current_at) AS millis FROM fact_progress
              WHERE current_at <= now64(3)
              UNION ALL SELECT '', 0)
          GROUP BY org""");

  private static final Sql FAILURES =
      Sql.of(
          """
          SELECT org, count() AS scopes, min(s.scope) AS scope, argMin(s.error, s.scope) AS error
          FROM fact_scopes AS s FINAL WHERE state = 'failed' GROUP BY org ORDER BY org""");

  /**
   * A summary of an organisation's scopes that cannot be computed, and therefore keep their old
   * facts.
   *
   * @param scopes the number of failed scopes
   * @param scope the name of the alphabetically first failed scope
   * @param error the error of that scope, which may quote a payload
   */
  public record Failure(String org, long scopes, String scope, String error) {

    public String line() {
      return withoutError() + ": " + error;
    }

    String warning() {
      return withoutError() + ". 'hookline status' has the error.";
    }

    private String withoutError() {
      return "The facts of %s%s in %s cannot be computed, and stay as they were"
          .formatted(scope, scopes > 1 ? " and " + (scopes - 1) + " more" : "", org);
    }
  }

  /**
   * A snapshot of the worker's progress. All times are on ClickHouse's clock.
   *
   * @param currentAt the watermark: objects inserted before this time are included in the facts,
   *     unless their scope has failed. It is the epoch if no worker has computed facts yet.
   * @param organisations the watermark of each organisation that has objects, sorted by name; never
   *     before {@code currentAt}
   */
  public record Reading(
      Instant now, Instant currentAt, Map<String, Instant> organisations, List<Failure> failures) {

    /** The progress of a database in which no facts were computed. */
    public static final Reading NONE =
        new Reading(Instant.EPOCH, Instant.EPOCH, Map.of(), List.of());

    /** Returns this reading narrowed to one organisation, or unchanged for {@link #ALL}. */
    public Reading of(String org) {
      if (org.equals(ALL)) {
        return this;
      }
      Instant time = organisations.getOrDefault(org, currentAt);
      return new Reading(
          now,
          time,
          Map.of(org, time),
          failures.stream().filter(failure -> failure.org().equals(org)).toList());
    }

    boolean isBehind() {
      return age().compareTo(MAX_AGE) > 0;
    }

    /** Returns the organisations whose facts lag by more than {@link #MAX_AGE}, sorted by name. */
    public List<String> behind() {
      return organisations.keySet().stream().filter(org -> of(org).isBehind()).toList();
    }

    /**
     * Returns a warning for each organisation whose metrics are behind, and for each that has a
     * failed scope. There are at most five warnings of either kind.
     */
    public List<String> warnings() {
      return Stream.concat(
              behind().stream().limit(MAX_NAMED_ORGANISATIONS).map(this::describeLag),
              failures.stream().map(Failure::warning).limit(MAX_NAMED_ORGANISATIONS))
          .toList();
    }

    String describeLag(String org) {
      Reading reading = of(org);
      return reading.hasFacts()
          ? "The metrics of %s are %s behind: they may lack events since %s."
              .formatted(
                  org,
                  Numbers.duration((double) reading.age().toSeconds()),
                  reading.currentAt.truncatedTo(ChronoUnit.SECONDS))
          : "The metrics of "
              + org
              + " are not complete yet: the worker has not computed all of them.";
    }

    /** Returns whether the facts include all objects that were inserted up to the given time. */
    public boolean includes(Instant time) {
      return currentAt.isAfter(time);
    }

    /** Returns whether a worker has ever brought the facts up to date. */
    public boolean hasFacts() {
      return includes(Instant.EPOCH);
    }

    /** Returns how far the facts lag behind: the time from {@code currentAt} to {@code now}. */
    public Duration age() {
      return includes(now) ? Duration.ZERO : Duration.between(currentAt, now);
    }

    /** Returns a progress message for a command that waits for the worker, with the current lag. */
    public String waitingFor() {
      return hasFacts()
          ? "waiting for the facts, which are " + age().toSeconds() + " s behind"
          : "waiting for the first facts";
    }

    /** Returns a sentence that tells the user up to which time the metrics are current. */
    public String describe() {
      return hasFacts()
          ? "The metrics are current until " + currentAt.truncatedTo(ChronoUnit.SECONDS) + "."
          : "No facts are computed yet.";
    }
  }

  private final ClickHouseClient clickHouse;

  public FactProgress(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /** Queries ClickHouse for the progress of all organisations. */
  public Reading read() {
    // Read the progress first, so that no earlier failure is missed.
    JsonNode rows = clickHouse.query(PROGRESS).path("data");
    Map<String, Instant> organisations = new TreeMap<>();
    for (JsonNode row : rows) {
      organisations.put(
          row.path("org").asText(), Instant.ofEpochMilli(row.path("current").asLong()));
    }
    Instant ofAll = organisations.remove(ALL);
    organisations.replaceAll((org, time) -> time.isAfter(ofAll) ? time : ofAll);
    List<Failure> failures = clickHouse.list(FAILURES, Failure.class);
    return new Reading(
        Instant.ofEpochMilli(rows.at("/0/now").asLong()), ofAll, organisations, failures);
  }

  /**
   * Waits until the facts include all objects that were inserted up to the given time, which is on
   * ClickHouse's clock.
   *
   * @param org the organisation whose facts to wait for, or {@link #ALL}
   * @param progress receives {@link Reading#waitingFor} at each poll
   * @return the organisation's last reading. A timeout does not throw, so check the result with
   *     {@link Reading#includes}.
   */
  public Reading await(
      String org, Instant time, Duration timeout, Sleeper sleeper, Consumer<String> progress) {
    long deadline = sleeper.nanoTime() + timeout.toNanos();
    Reading reading = read().of(org);
    while (!reading.includes(time) && deadline - sleeper.nanoTime() > 0) {
      progress.accept(reading.waitingFor());
      sleeper.sleepOrFail(POLL_INTERVAL);
      reading = read().of(org);
    }
    return reading;
  }
}
