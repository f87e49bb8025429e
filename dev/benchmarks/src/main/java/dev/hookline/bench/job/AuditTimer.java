package dev.hookline.bench.job;

import dev.hookline.audit.Audit;
import dev.hookline.audit.AuditReport;
import dev.hookline.bench.Report;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import java.time.Duration;
import java.util.Optional;

/** Measures an audit. It also proves that the measured job lost and repeated no event. */
final class AuditTimer {

  private AuditTimer() {}

  static void measure(Installation installation, Report report) throws InterruptedException {
    long start = System.nanoTime();
    AuditReport audit =
        new Audit(installation.connections(), Optional.empty(), Duration.ofMinutes(5), step -> {})
            .runOnEvents();
    double seconds = (System.nanoTime() - start) / 1e9;
    if (!audit.passed()) {
      throw HooklineException.error("the audit failed: " + audit.toJson());
    }
    long records = audit.offsets().size();
    report.add("audit: exact, records", (double) records);
    report.atLeast("audit, records/s", records / seconds, 12_000);
  }
}
