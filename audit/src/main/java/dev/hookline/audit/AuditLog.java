package dev.hookline.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Stores the result of each audit in the {@code audits} table. */
public final class AuditLog {

  /** The keys of the report's JSON that have no column of their own in the {@code audits} table. */
  private static final List<String> NOT_COLUMNS =
      List.of("from_offsets", "to_offsets", TableAuditOffsets.KEY, "examples");

  private AuditLog() {}

  /**
   * Stores a result with the current time.
   *
   * @return an error message, or empty on success
   */
  public static Optional<String> add(Optional<ClickHouseClient> writer, AuditReport report) {
    return add(writer, report, report.passed());
  }

  /**
   * Stores the result of the audit that ends a recovery. Unlike {@link #add}, it records a success
   * even if Kafka had no records to compare. Otherwise an earlier failed audit would still be
   * reported until the next event arrives.
   */
  public static Optional<String> addAfterRecovery(ClickHouseClient writer, AuditReport report) {
    return add(Optional.of(writer), report, report.verdict() != AuditReport.Verdict.FAILED);
  }

  private static Optional<String> add(
      Optional<ClickHouseClient> writer, AuditReport report, boolean isOk) {
    if (writer.isEmpty()) {
      return Optional.of(notStored("the installation file has no clickhouse.writerPassword"));
    }
    ObjectNode row = report.toJson();
    String json = row.toString();
    row.remove(NOT_COLUMNS);

    row.put("ok", isOk);
    row.put("report", json);
    AuditReport.Coverage coverage = report.coverage();
    row.put("started_at", text(coverage.startedAt()));
    row.put("topic_id", report.offsets().topicId());
    row.put("continuous", coverage.continuous());
    row.put("after_gap", coverage.afterGap());
    try {
      Instant now = AuditStart.now(writer.get());
      row.put("audited_at", text(now));
      if (report.passed()) {
        // A time in the future comes from a clock that has since been corrected, so it must not be
        // stored as complete_until.
        coverage
            .completeUntil()
            .map(time -> time.isAfter(now) ? Instant.EPOCH : time)
            .ifPresent(time -> row.put("complete_until", text(time)));
      }
      writer
          .get()
          .text(
              "INSERT INTO audits SETTINGS async_insert = 0, date_time_input_format = 'best_effort'"
                  + " FORMAT JSONEachRow\n"
                  + row,
              "TSV");
      return Optional.empty();
    } catch (HooklineException e) {
      return Optional.of(notStored(e.getMessage().lines().findFirst().orElse("no reason given")));
    }
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.MILLIS).toString();
  }

  private static String notStored(String reason) {
    return "this result is not stored in the table audits: " + reason;
  }
}
