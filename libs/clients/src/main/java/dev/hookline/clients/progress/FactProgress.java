package dev.hookline.clients.progress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Reads how far the worker has computed the facts. The analyst's client is enough. */
public record FactProgress(ClickHouseClient clickHouse) {

  /** What to do if the facts do not advance. */
  public static final String ADVICE =
      "The worker computes them: check with 'hookline status' that its task 'facts' runs.";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Sql PROGRESS =
      Sql.of(
          """
          SELECT toUnixTimestamp64Milli(now64(3)) AS now,
              toUnixTimestamp64Milli(max(current_at)) AS current
          FROM fact_progress""");
  private static final Sql FAILURES =
      Sql.of(
          """
          SELECT org, scope, error, count() OVER () AS scopes
          FROM fact_scopes FINAL WHERE state = 'failed' ORDER BY org, scope LIMIT 5""");

  /**
   * One reading. The times are on ClickHouse's clock.
   *
   * @param currentAt objects inserted before it are in the facts, unless their scope failed; the
   *     epoch if no worker has computed facts yet
   * @param failedScopes how many scopes keep old facts, because they cannot be computed
   * @param failures a line for each of the first five failed scopes, with its error
   */
  public record Reading(Instant now, Instant currentAt, long failedScopes, List<String> failures) {

    /** Returns whether the facts include what was inserted up to this time. */
    public boolean includes(Instant time) {
      return currentAt.isAfter(time);
    }

    /** Returns whether a worker has ever brought the facts up to date. */
    public boolean hasFacts() {
      return includes(Instant.EPOCH);
    }

    /** Returns how old the facts are. An idle worker reports every 10 seconds. */
    public Duration age() {
      return includes(now) ? Duration.ZERO : Duration.between(currentAt, now);
    }

    /** Says until when the facts are current, as a sentence. */
    public String describe() {
      return hasFacts()
          ? "The metrics are current until " + currentAt.truncatedTo(ChronoUnit.SECONDS) + "."
          : "No facts are computed yet.";
    }
  }

  /** Queries the server. */
  public Reading read() {
    // Read the progress first, so that no earlier failure is missed.
    JsonNode row = clickHouse.query(PROGRESS).at("/data/0");
    JsonNode failed = clickHouse.query(FAILURES).path("data");
    List<String> failures = new ArrayList<>();
    for (JsonNode scope : failed) {
      failures.add(
          "the facts of %s in %s cannot be computed, and stay as they were: %s"
              .formatted(
                  scope.path("scope").asText(),
                  scope.path("org").asText(),
                  scope.path("error").asText()));
    }
    return new Reading(
        Instant.ofEpochMilli(row.path("now").asLong()),
        Instant.ofEpochMilli(row.path("current").asLong()),
        failed.at("/0/scopes").asLong(),
        List.copyOf(failures));
  }

  /**
   * Waits until the facts include what was inserted up to this time, on ClickHouse's clock.
   *
   * @return the last reading, which does not {@link Reading#includes include} the time after a
   *     timeout
   */
  public Reading await(Instant time, Duration timeout, Sleeper sleeper) {
    long deadline = sleeper.nanoTime() + timeout.toNanos();
    Reading reading = read();
    while (!reading.includes(time) && deadline - sleeper.nanoTime() > 0) {
      sleeper.sleepOrFail(POLL_INTERVAL);
      reading = read();
    }
    return reading;
  }
}
