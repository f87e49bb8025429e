package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * The check that an application on top of the pipeline adds to an audit, for the tables that it
 * writes.
 */
public interface AuditCheck {

  /** Returns the check of a full audit, if an application is on the class path. */
  static Optional<AuditCheck> load() {
    return ServiceLoader.load(AuditCheck.class).findFirst();
  }

  /** Waits until the application has processed what the job wrote, and checks its tables. */
  Result run(Request request) throws InterruptedException;

  /** Returns the result for an audit that does not run the check, in which both counts are 0. */
  Result skipped();

  /**
   * What a check gets from its audit.
   *
   * @param writtenAt the rows that were inserted before this time count; on ClickHouse's clock
   * @param waits limits the check's waits
   * @param rotation selects the sample of a continuous audit; it advances when an audit passes
   * @param progress receives the current step
   */
  record Request(
      ClickHouseClient clickHouse,
      Instant writtenAt,
      WaitBudget waits,
      long rotation,
      Consumer<String> progress) {}

  /** A number with its key in the report's JSON, which is also a column of {@code audits}. */
  record Count(String field, long value) {}

  /**
   * What a check has found.
   *
   * @param subject what it checks, as a plural noun
   * @param differing fails the audit unless it is 0
   * @param unverified what kept changing, and so could not be checked
   * @param examples a few of the differences
   * @param unsettled what the check was waiting for, if it timed out
   */
  record Result(
      String subject,
      Count differing,
      Count unverified,
      List<String> examples,
      Optional<String> unsettled) {}
}
