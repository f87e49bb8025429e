package dev.hookline.reports.trace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where a change waited longest: the wait that its page marks.
 *
 * @param part coding, pickup, review or deploy
 * @param label completes "it waited longest", such as "for the first review"
 * @param ongoing whether it still waits there
 */
public record LongestWait(String part, String label, long seconds, boolean ongoing) {

  /**
   * Returns null if no wait is known. Times in the rows are ISO 8601.
   *
   * @param row of {@code fact_pull_requests}, or of {@code fact_changes} for a direct commit
   * @param pending the services that have not deployed it yet
   * @param deployments those that delivered it, from {@code fact_deployments}
   */
  public static @Nullable LongestWait of(
      JsonNode row, List<String> pending, List<JsonNode> deployments, Instant now) {
    ObjectNode change = row.deepCopy();
    pending.forEach(change.putArray("pending_services")::add);
    ChangeRecords records =
        new ChangeRecords(
            row.hasNonNull("merged_at") ? new ResultRow(change) : ResultRow.NONE,
            row.hasNonNull("number") ? new ResultRow(row) : ResultRow.NONE,
            ResultRow.NONE,
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            deployments.stream().map(ResultRow::new).toList(),
            List.of());
    ChangeWaits.Wait wait = ChangeWaits.longest(ChangeWaits.of(records, now));
    String label = wait.kind().equals("deploy") ? "for the deployment" : wait.phrase();
    return wait.seconds() > 0
        ? new LongestWait(wait.kind(), label, wait.seconds(), wait.to() == null)
        : null;
  }
}
