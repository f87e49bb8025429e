package dev.hookline.bench.job;

import dev.hookline.audit.Audit;
import dev.hookline.audit.AuditReport;
import dev.hookline.bench.Report;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.Periodic;
import dev.hookline.factstore.FactStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Measures an audit. It also proves that the measured job was exact. */
final class AuditCost {

  private AuditCost() {}

  static void measure(Installation installation, Report report) throws InterruptedException {
    // The benchmark's stack has no worker, and the audit waits for the facts.
    FactStore facts = new FactStore(installation.requireWriter());
    facts.update();
    facts.updateLarge();
    ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();
    try {
      Periodic.schedule(worker, Duration.ofSeconds(1), facts::update);
      audit(installation, report);
    } finally {
      worker.shutdownNow();
    }
  }

  private static void audit(Installation installation, Report report) throws InterruptedException {
    long start = System.nanoTime();
    AuditReport audit =
        new Audit(installation.connections(), Optional.empty(), Duration.ofMinutes(5), step -> {})
            .run();
    double seconds = (System.nanoTime() - start) / 1e9;
    if (!audit.passed()) {
      throw HooklineException.error("the audit failed: " + audit.toJson());
    }
    long records = audit.offsets().size();
    report.add("audit: exact, records", (double) records);
    report.atLeast("audit, records/s", records / seconds, 12_000);
  }
}
