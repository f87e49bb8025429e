package dev.hookline.factstore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.progress.ApplicationProgress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads how far the worker has computed the facts. The analyst's client is enough. */
public final class FactProgress {

  /** What to do if the facts do not advance. */
  public static final String ADVICE =
      "The worker computes them: check with 'hookline status' that its task 'facts' runs.";

  /** Older facts are behind. An idle worker reports every 10 seconds. */
  public static final Duration MAX_AGE = Duration.ofSeconds(30);

  /** Stands for all organisations, here and in the table {@code fact_progress}. */
  public static final String ALL = ApplicationProgress.ALL_ORGANISATIONS;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final int MAX_NAMED_ORGANISATIONS = 5;

  /**
   * A time in the future comes from a wrong clock, and proves nothing. The second part gives a row
   * for all organisations even if the table is empty.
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
   * The scopes of an organisation that keep old facts, because they cannot be computed.
   *
   * @param scope the first of them by name
   * @param error that scope's error, which may quote a payload
   */
  public record Failure(String org, long scopes, String scope, String error) {

    /** Describes the failure for an operator. */
    public String line() {
      return withoutError() + ": " + error;
    }

    private String withoutError() {
      return "The facts of %s%s in %s cannot be computed, and stay as they were"
          .formatted(scope, scopes > 1 ? " and " + (scopes - 1) + " more" : "", org);
    }
  }

  /**
   * One reading. The times are on ClickHouse's clock.
   *
   * @param currentAt objects inserted before it are in the facts, unless their scope failed; the
   *     epoch if no worker has computed facts yet
   * @param organisations the same time for each organisation that has objects, sorted by name;
   *     never before {@code currentAt}
   */
  public record Reading(
      Instant now, Instant currentAt, Map<String, Instant> organisations, List<Failure> failures) {

    /** Returns the part of this reading that is about one organisation, or about {@link #ALL}. */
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

    /** Returns how many scopes keep old facts. */
    public long failedScopes() {
      return failures.stream().mapToLong(Failure::scopes).sum();
    }

    /** Returns the organisations whose facts are older than {@link #MAX_AGE}, sorted by name. */
    public List<String> behind() {
      return organisations.keySet().stream()
          .filter(org -> of(org).age().compareTo(MAX_AGE) > 0)
          .toList();
    }

    /**
     * Returns sentences on the organisations whose metrics are behind or have a failed scope. It
     * names the first five of each kind.
     *
     * @param withErrors whether to include the errors, which may name people
     */
    public List<String> warnings(boolean withErrors) {
      Stream<String> failed =
          failures.stream()
              .map(
                  failure ->
                      withErrors
                          ? failure.line()
                          : failure.withoutError() + ". 'hookline status' has the error.");
      return Stream.concat(
              behind().stream().limit(MAX_NAMED_ORGANISATIONS).map(this::describeLag),
              failed.limit(MAX_NAMED_ORGANISATIONS))
          .toList();
    }

    private String describeLag(String org) {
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

    /** Returns whether the facts include what was inserted up to this time. */
    public boolean includes(Instant time) {
      return currentAt.isAfter(time);
    }

    /** Returns whether a worker has ever brought the facts up to date. */
    public boolean hasFacts() {
      return includes(Instant.EPOCH);
    }

    /** Returns how old the facts are. */
    public Duration age() {
      return includes(now) ? Duration.ZERO : Duration.between(currentAt, now);
    }

    /** Describes a wait for the worker, with the age of the facts. */
    public String waitingFor() {
      return hasFacts()
          ? "waiting for the facts, which are " + age().toSeconds() + " s behind"
          : "waiting for the first facts";
    }

    /** Says until when the facts are current, as a sentence. */
    public String describe() {
      return hasFacts()
          ? "The metrics are current until " + currentAt.truncatedTo(ChronoUnit.SECONDS) + "."
          : "No facts are computed yet.";
    }
  }

  private final ClickHouseClient clickHouse;

  /** Reads through this client. */
  public FactProgress(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /** Queries the server. The reading is about all organisations. */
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
   * Waits until the facts include what was inserted up to this time, on ClickHouse's clock.
   *
   * @param org the organisation whose facts to wait for, or {@link #ALL}
   * @param progress receives {@link Reading#waitingFor} at each poll
   * @return the last reading of that organisation, which does not {@link Reading#includes include}
   *     the time after a timeout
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
