package dev.hookline.metrics.chaos;

import dev.hookline.chaos.checker.DrainedInTime;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.nemesis.PluginFault;
import dev.hookline.chaos.nemesis.Resource;
import dev.hookline.chaos.run.ChaosPlugin;
import dev.hookline.chaos.run.ChaosReport;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactProgress;
import dev.hookline.factstore.FactStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The chaos plugin of the delivery metrics. It adds a fault that kills the worker while it writes
 * facts, and a check that the stored facts equal a fresh computation.
 */
public final class MetricsChaos implements ChaosPlugin {

  private static final String NAME = "FactsAgree";

  @Override
  public List<PluginFault> faults() {
    Set<Resource> resources =
        Set.of(Resource.WORKER, Resource.JOB, Resource.CLICKHOUSE, Resource.KAFKA);
    return List.of(new PluginFault("kill-in-facts", resources, KillInFactsInjector::new));
  }

  @Override
  public ChaosReport.Counter counter() {
    return new ChaosReport.Counter(NAME, "fact_difference", "facts");
  }

  @Override
  public List<Violation> check(
      ClickHouseClient clickHouse, Duration timeout, Consumer<String> progress) {
    FactProgress facts = new FactProgress(clickHouse);
    Instant now = facts.read().now();
    FactProgress.Reading factStatus =
        facts.await(FactProgress.ALL, now, timeout, Sleeper.SYSTEM, step -> {});
    if (!factStatus.includes(now)) {
      return List.of(new Violation(DrainedInTime.NAME, "facts", factStatus.describe()));
    }
    if (factStatus.failedScopes() > 0) {
      return factStatus.failures().stream()
          .map(failure -> new Violation(NAME, "failed", failure.line()))
          .toList();
    }
    List<Violation> violations = new ArrayList<>();
    for (FactStore.Mismatch mismatch : FactStore.differences(clickHouse)) {
      violations.add(
          new Violation(NAME, mismatch.table(), mismatch.rows() + " rows of " + mismatch.scope()));
    }
    String scopes = clickHouse.text("SELECT count() FROM fact_scopes FINAL", "TSV").strip();
    if (scopes.equals("0")) {
      violations.add(new Violation("NotVacuous", "facts", "no scope has facts"));
    }
    progress.accept("compared the facts of " + scopes + " scopes");
    return violations;
  }
}
