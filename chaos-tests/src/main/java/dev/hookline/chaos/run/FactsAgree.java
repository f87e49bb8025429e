package dev.hookline.chaos.run;

import dev.hookline.application.Application;
import dev.hookline.application.AuditCheck;
import dev.hookline.chaos.checker.DrainedInTime;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.stack.Wait;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.progress.WaitBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks that the facts of the delivery metrics equal a fresh computation, if this build has them.
 */
final class FactsAgree {
  static final String NAME = "FactsAgree";

  private FactsAgree() {}

  /** Runs the application's audit check. The job must have caught up. */
  static List<Violation> check(
      ClickHouseClient clickHouse, Duration timeout, Consumer<String> progress)
      throws InterruptedException {
    Application application = Application.load();
    if (application.auditCheck().isEmpty()) {
      return List.of();
    }
    Instant now = clickHouse.one(Sql.of("SELECT now64(3)"), Instant.class);
    WaitBudget waits = new WaitBudget(timeout, Sleeper.SYSTEM);
    Wait wait = new Wait("the worker to update the facts", timeout);
    AuditCheck.Request request = new AuditCheck.Request(clickHouse, now, waits, 0, wait::saw);
    AuditCheck.Result result = wait.during(() -> application.auditCheck().get().run(request));
    if (result.unsettled().isPresent()) {
      return List.of(new Violation(DrainedInTime.NAME, "facts", result.unsettled().get()));
    }

    List<Violation> violations = new ArrayList<>();
    result.examples().forEach(example -> violations.add(new Violation(NAME, "facts", example)));
    // No event arrives any more, so a scope that the worker had to rewrite was wrong.
    if (result.unverified().value() > 0) {
      violations.add(new Violation(NAME, "facts", result.unverified().value() + " scopes changed"));
    }
    application.stages(clickHouse, time -> time).stream()
        .filter(stage -> !stage.error().isEmpty())
        .forEach(stage -> violations.add(new Violation(NAME, "failed", stage.error())));
    String scopes = clickHouse.text("SELECT count() FROM fact_scopes FINAL", "TSV").strip();
    if (scopes.equals("0")) {
      violations.add(new Violation("NotVacuous", "facts", "no scope has facts"));
    }
    progress.accept("compared the facts of " + scopes + " scopes");
    return violations;
  }
}
