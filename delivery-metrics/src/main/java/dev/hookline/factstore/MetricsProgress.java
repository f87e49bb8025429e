package dev.hookline.factstore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.application.ApplicationProgress;
import dev.hookline.application.ApplicationProgress.Failure;
import dev.hookline.application.ApplicationProgress.Organisation;
import dev.hookline.application.UpdateInProgressException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactProgress.Reading;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes the {@link FactProgress} available to {@code hookline status} and to the alert rules. */
public final class MetricsProgress {

  /**
   * How far the facts may lag while the worker is down before a warning is shown. It is long enough
   * for the worker to restart.
   */
  private static final Duration MAX_UNATTENDED_AGE = Duration.ofSeconds(20);

  private static final ObjectMapper JSON = new ObjectMapper();

  private MetricsProgress() {}

  public static ApplicationProgress of(Reading facts) {
    return new ApplicationProgress(
        facts.now(),
        org -> organisation(org, facts.of(org)),
        figures(facts),
        Map.of("facts", statusRow(facts)),
        statusFields(facts));
  }

  /** Returns the progress of a database in which no facts were computed. */
  public static ApplicationProgress unknown() {
    return of(new Reading(Instant.EPOCH, Instant.EPOCH, Map.of(), List.of()));
  }

  /** Implements {@link dev.hookline.application.Application#beginQuery}. */
  public static Runnable beginQuery(ClickHouseClient clickHouse, String org, Set<String> tables) {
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

  private static Organisation organisation(String org, Reading facts) {
    return new Organisation(
        facts.currentAt(),
        "the worker to update the facts of " + org,
        Optional.of(facts.describe()),
        lag(facts, FactProgress.MAX_AGE, FactProgress.ADVICE),
        lag(facts, MAX_UNATTENDED_AGE, "The worker computes them, and does not respond. Start it."),
        facts.failures().stream().findFirst().map(first -> failure(org, first.scope())),
        facts.warnings(/* withErrors= */ false),
        facts.warnings(/* withErrors= */ true));
  }

  private static Optional<String> lag(Reading facts, Duration maxAge, String advice) {
    return facts.age().compareTo(maxAge) <= 0
        ? Optional.empty()
        : Optional.of(facts.describe() + " " + advice);
  }

  private static Failure failure(String org, String scope) {
    return new Failure(
        "the facts of " + scope + ", which cannot be computed, in " + org,
        "The worker cannot compute some facts, and keeps their old values."
            + " 'hookline status' names them, with the error.");
  }

  private static Map<String, Double> figures(Reading facts) {
    double failedScopes = (double) facts.failedScopes();
    return facts.hasFacts()
        ? Map.of("failed_scopes", failedScopes, "facts_age_seconds", ageSeconds(facts))
        : Map.of("failed_scopes", failedScopes);
  }

  private static String statusRow(Reading facts) {
    if (!facts.hasFacts()) {
      return "none yet; the worker's task 'facts' computes them";
    }
    Instant currentAt = facts.currentAt().truncatedTo(ChronoUnit.SECONDS);
    return "current until %s, %s ago".formatted(currentAt, Numbers.duration(ageSeconds(facts)))
        + (facts.behind().isEmpty() ? "" : "; organisations behind: " + facts.behind().size())
        + (facts.failedScopes() == 0 ? "" : "; failed scopes: " + facts.failedScopes());
  }

  private static Map<String, JsonNode> statusFields(Reading facts) {
    ObjectNode behind = JSON.createObjectNode();
    facts.behind().forEach(org -> behind.put(org, currentAt(facts.of(org))));
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    fields.put("facts_current_at", JSON.valueToTree(currentAt(facts)));
    fields.put("facts_behind", behind);
    fields.put("failed_scopes", JSON.valueToTree(facts.failures()));
    return fields;
  }

  private static double ageSeconds(Reading facts) {
    return facts.age().toMillis() / 1000.0;
  }

  private static @Nullable String currentAt(Reading facts) {
    return facts.hasFacts() ? facts.currentAt().toString() : null;
  }
}
