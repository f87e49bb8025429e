package dev.hookline.factstore;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.progress.ApplicationProgress;
import dev.hookline.clients.progress.UpdateInProgressException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes the {@link FactProgress} available to {@code hookline status} and to the alert rules. */
public final class MetricsProgress implements ApplicationProgress {

  /**
   * How far the facts may lag while the worker is down before a warning is shown. It is long enough
   * for the worker to restart.
   */
  private static final Duration MAX_UNATTENDED_AGE = Duration.ofSeconds(20);

  @Override
  public Snapshot read(ClickHouseClient clickHouse) {
    return new FactSnapshot(new FactProgress(clickHouse).read());
  }

  @Override
  public Snapshot unavailable() {
    return new FactSnapshot(
        new FactProgress.Reading(Instant.EPOCH, Instant.EPOCH, Map.of(), List.of()));
  }

  @Override
  public Runnable beginQuery(ClickHouseClient clickHouse, String org, Set<String> tables) {
    if (FactTable.ALL.stream().map(FactTable::name).noneMatch(tables::contains)) {
      return () -> {};
    }
    FactReadGuard reads = new FactReadGuard(clickHouse);
    OptionalLong begin = reads.begin(org);
    requireWholeUpdates(begin.isPresent(), org);
    return () -> requireWholeUpdates(reads.isConsistent(org, begin.getAsLong()), org);
  }

  private static void requireWholeUpdates(boolean areWhole, String org) {
    if (!areWhole) {
      throw new UpdateInProgressException(
          "the worker has not finished an update of the facts of " + org);
    }
  }

  record FactSnapshot(FactProgress.Reading facts) implements Snapshot {

    @Override
    public Instant readAt() {
      return facts.now();
    }

    @Override
    public Optional<String> pendingWork(String org, Instant writtenAt) {
      return facts.of(org).includes(writtenAt)
          ? Optional.empty()
          : Optional.of("the worker to update the facts of " + org);
    }

    @Override
    public Optional<String> failedWork(String org) {
      return facts.of(org).failures().stream()
          .findFirst()
          .map(first -> "the facts of " + first.scope() + ", which cannot be computed, in " + org);
    }

    @Override
    public Optional<String> failureReason(String org) {
      return facts.of(org).failures().isEmpty()
          ? Optional.empty()
          : Optional.of(
              "The worker cannot compute some facts, and keeps their old values."
                  + " 'hookline status' names them, with the error.");
    }

    @Override
    public Optional<String> lagReason(String org, boolean isWorkerDown) {
      FactProgress.Reading reading = facts.of(org);
      if (reading.age().compareTo(isWorkerDown ? MAX_UNATTENDED_AGE : FactProgress.MAX_AGE) <= 0) {
        return Optional.empty();
      }
      String advice =
          isWorkerDown
              ? "The worker computes them, and does not respond. Start it."
              : FactProgress.ADVICE;
      return Optional.of(reading.describe() + " " + advice);
    }

    @Override
    public Optional<String> summary(String org) {
      return Optional.of(facts.of(org).describe());
    }

    @Override
    public List<String> warnings(String org, boolean withErrors) {
      return facts.of(org).warnings(withErrors);
    }

    @Override
    public Map<String, Double> figures() {
      double failedScopes = (double) facts.failedScopes();
      return facts.hasFacts()
          ? Map.of("failed_scopes", failedScopes, "facts_age_seconds", ageSeconds())
          : Map.of("failed_scopes", failedScopes);
    }

    @Override
    public Map<String, String> statusRows() {
      if (!facts.hasFacts()) {
        return Map.of("facts", "none yet; the worker's task 'facts' computes them");
      }
      Instant currentAt = facts.currentAt().truncatedTo(ChronoUnit.SECONDS);
      return Map.of(
          "facts",
          "current until %s, %s ago".formatted(currentAt, Numbers.duration(ageSeconds()))
              + (facts.behind().isEmpty() ? "" : "; organisations behind: " + facts.behind().size())
              + (facts.failedScopes() == 0 ? "" : "; failed scopes: " + facts.failedScopes()));
    }

    @Override
    public void addFields(ObjectNode status) {
      status.put("facts_current_at", currentAt(facts));
      ObjectNode behind = status.putObject("facts_behind");
      facts.behind().forEach(org -> behind.put(org, currentAt(facts.of(org))));
      status.set("failed_scopes", new ObjectMapper().valueToTree(facts.failures()));
    }

    private double ageSeconds() {
      return facts.age().toMillis() / 1000.0;
    }

    private static @Nullable String currentAt(FactProgress.Reading reading) {
      return reading.hasFacts() ? reading.currentAt().toString() : null;
    }
  }
}
