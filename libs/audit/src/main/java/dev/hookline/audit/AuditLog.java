package dev.hookline.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The table {@code audits}, which keeps the result of each audit. */
public final class AuditLog {

  /** Offsets and examples are only in the column {@code report}. */
  private static final List<String> NOT_COLUMNS = List.of("from_offsets", "to_offsets", "examples");

  private AuditLog() {}

  /**
   * Stores a result with the current time.
   *
   * @return an error message, or empty on success
   */
  public static Optional<String> add(Optional<ClickHouseClient> writer, AuditReport report) {

    if (writer.isEmpty()) {
      return Optional.of(notStored("the installation file has no clickhouse.writerPassword"));
    }
    ObjectNode row = report.toJson();
    String json = row.toString();
    row.remove(NOT_COLUMNS);
    row.put("audited_at", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
    row.put("ok", report.passed());
    row.put("report", json);
    try {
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

  private static String notStored(String reason) {
    return "this result is not stored in the table audits: " + reason;
  }
}
