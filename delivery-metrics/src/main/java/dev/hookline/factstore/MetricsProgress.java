package dev.hookline.factstore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.application.UpdateInProgressException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactProgress.Reading;
import dev.hookline.watermark.Stage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Makes the {@link FactProgress} available to the watermark and to {@code hookline status}. */
public final class MetricsProgress {

  private static final ObjectMapper JSON = new ObjectMapper();

  private MetricsProgress() {}

  /** Returns the stage of all organisations, and that of each one that has objects. */
  public static List<Stage> stages(Reading facts, UnaryOperator<Instant> completeUntil) {
    Set<String> organisations = new TreeSet<>(facts.organisations().keySet());
    facts.failures().forEach(failure -> organisations.add(failure.org()));
    List<Stage> stages = new ArrayList<>();
    String lag = facts.isBehind() ? "The metrics lack recent events. " + FactProgress.ADVICE : "";
    for (String org : organisations) {
      Reading own = facts.of(org);
      Optional<FactProgress.Failure> failure = own.failures().stream().findFirst();
      stages.add(
          new Stage(
              Stage.Kind.APPLICATION,
              "facts",
              org,
              completeUntil.apply(own.currentAt()),
              own.isBehind() ? facts.describeLag(org) + " " + FactProgress.ADVICE : "",
              failure.map(FactProgress.Failure::warning).orElse(""),
              failure.map(FactProgress.Failure::line).orElse("")));
    }
    stages.add(
        new Stage(Stage.Kind.APPLICATION, "facts", completeUntil.apply(facts.currentAt()), lag));
    return stages;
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

  /** Implements {@link dev.hookline.application.Application#statusFields}. */
  public static Map<String, JsonNode> statusFields(Reading facts) {
    ObjectNode behind = JSON.createObjectNode();
    facts.behind().forEach(org -> behind.put(org, currentAt(facts.of(org))));
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    fields.put("facts_current_at", JSON.valueToTree(currentAt(facts)));
    fields.put("facts_behind", behind);
    fields.put("failed_scopes", JSON.valueToTree(facts.failures()));
    return fields;
  }

  private static @Nullable String currentAt(Reading facts) {
    return facts.hasFacts() ? facts.currentAt().toString() : null;
  }
}
