package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.DrainedInTime;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactProgress;
import dev.hookline.factstore.FactStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Checks that the worker's facts equal a fresh computation. The job must have caught up. */
final class FactsAgree {

  static final String NAME = "FactsAgree";

  private FactsAgree() {}

  /** Waits for the worker, and compares. */
  static List<Violation> check(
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
