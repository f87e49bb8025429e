package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.progress.ApplicationProgress;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Reads the row counts, the free disk space, the application's progress and the latest audit. */
final class ClickHouseProbe {

  /** The alert HooklineDiskNearlyFull has the same limit. */
  private static final double MIN_FREE_DISK_SHARE = 0.1;

  /** Unlike max(), ORDER BY with LIMIT uses the skip index. */
  private static final String STORED =
      """
      WITH (SELECT received_at FROM internal_events_unmerged ORDER BY received_at DESC LIMIT 1) AS newest
      SELECT count() AS rows, greatest(0, ifNull(dateDiff('second', newest, now64(3)), 0)) AS age,
        (SELECT count() FROM internal_events_unmerged WHERE payload_size > 1024 * 1024) AS too_large,
        (SELECT count() FROM internal_events_unmerged
          WHERE received_at > now() - INTERVAL 7 DAY AND event_time_source = 'future') AS future_events,
        (SELECT count() FROM v_rejected_events WHERE state = 'open') AS rejects,
        (SELECT count() FROM v_rejected_events WHERE state = 'open' AND reason = 'identity_conflict') AS conflicts,
        (SELECT arraySort(groupUniqArray(5)(org || '/' || source)) FROM v_rejected_events
          WHERE state = 'open' AND reason = 'identity_conflict' AND startsWith(source, 'custom-')) AS conflicting_sources,
        (SELECT sum(missing) FROM v_completeness) AS missing,
        filesystemAvailable() AS disk_free, filesystemCapacity() AS disk_size
      FROM internal_events_unmerged
      """;

  private static final int MIN_CONSECUTIVE_401S = 3;

  private static final String QUIET_SOURCES =
      """
      SELECT org, source, formatDateTime(max(received_at), '%Y-%m-%dT%H:%i:%SZ') AS last
      FROM internal_events_unmerged GROUP BY org, source
      HAVING max(received_at) < now() - INTERVAL 1 HOUR ORDER BY org, source""";

  private record QuietSource(String org, String source, String last) {}

  /** Selects only the name of each error, because its message can quote a payload. */
  private static final String FAILED_REFRESHES =
      """
      SELECT database || '.' || view || ' (' || extract(exception, '(?s).*[(]([A-Z_]{4,})[)]') || ')'
      FROM system.view_refreshes
      WHERE database = currentDatabase() || '_own' AND exception != '' AND NOT startsWith(view, '_')""";

  private record Stored(
      long rows,
      long age,
      long tooLarge,
      long futureEvents,
      long rejects,
      long conflicts,
      List<String> conflictingSources,
      long missing,
      long diskFree,
      long diskSize) {}

  private final ClickHouseClient clickHouse;
  private final ApplicationProgress application;

  ClickHouseProbe(ClickHouseClient clickHouse, ApplicationProgress application) {
    this.clickHouse = clickHouse;
    this.application = application;
  }

  void readInto(Status status) {
    status.application = application.unavailable();
    try {
      readFigures(status);
      warnOfFullDisk(status);
      RecoveryState.read(clickHouse).problem().ifPresent(status::addFault);
      new AuditProbe(clickHouse).readInto(status);
      readApplication(status);
      warnOfUnauthorizedSources(status);
      warnOfFailedRefreshes(status);
      status.set(Component.CLICKHOUSE, Health.UP);
    } catch (ClickHouseException e) {
      // Missing marks have the code of any C++ exception, so only the system's text tells.
      status.clickHouseLostFiles =
          e.isRejected() && e.getMessage().contains("No such file or directory");
      String advice = status.clickHouseLostFiles ? Completeness.LOST_FILES + " " : "";
      status.set(Component.CLICKHOUSE, healthAfter(e, advice + e.getMessage()));
    }
  }

  private static Health healthAfter(ClickHouseException failure, String problem) {
    if (failure.getCause() instanceof IOException cause) {
      return Health.ofFailure(cause, problem);
    }
    return failure.code() == ClickHouseException.TIMEOUT_EXCEEDED
        ? new Health(Health.State.UNKNOWN, problem)
        : Health.notReady(problem);
  }

  static void warnOfFullDisk(Status status) {
    double free = status.figures().get(Figure.DISK_FREE_BYTES);
    double size = status.figures().get(Figure.DISK_SIZE_BYTES);
    if (free < size * MIN_FREE_DISK_SHARE) {
      status.warnings.add(
          String.format(
              Locale.ROOT,
              "ClickHouse's disk is nearly full, with %.1f of %.1f GB free: see docs/operate/monitoring.md#disk-space",
              free / 1e9,
              size / 1e9));
    }
  }

  /** Warns of each source that worked and now gets only 401. It needs the gateway's refusals. */
  private void warnOfUnauthorizedSources(Status status) {
    Set<String> refused = new HashSet<>();
    for (JsonNode entry : status.gatewaySettings.path("refusals")) {
      if (entry.path("consecutive_401s").asLong() >= MIN_CONSECUTIVE_401S) {
        refused.add(entry.path("org").asText() + "/" + entry.path("source").asText());
      }
    }
    if (!refused.isEmpty()) {
      for (QuietSource quiet : clickHouse.list(Sql.of(QUIET_SOURCES), QuietSource.class)) {
        if (refused.contains(quiet.org() + "/" + quiet.source())) {
          status.refusalWarnings.add(
              "%s/%s gets only 401, and its last event is from %s: see docs/operate/troubleshooting.md#refused-deliveries"
                  .formatted(quiet.org(), quiet.source(), quiet.last()));
        }
      }
    }
    status.set(Figure.UNAUTHORIZED_SOURCES, status.refusalWarnings.size());
    status.warnings.addAll(status.refusalWarnings);
  }

  private void warnOfFailedRefreshes(Status status) {
    try {
      for (String table : clickHouse.strings(Sql.of(FAILED_REFRESHES))) {
        status.viewWarnings.add("the refresh of " + table + " failed: run 'hookline migrate'");
      }
    } catch (ClickHouseException e) {
      // The grant is optional, and without it there are no derived tables.
    }
  }

  private void readApplication(Status status) {
    status.application = application.read(clickHouse);
    status.applicationFigures = status.application.figures();
    status.warnings.addAll(
        status.application.warnings(ApplicationProgress.ALL_ORGANISATIONS, /* withErrors= */ true));
  }

  private void readFigures(Status status) {
    Stored stored = clickHouse.one(Sql.of(STORED), Stored.class);
    status.set(Figure.ROWS, stored.rows());
    status.set(Figure.REJECTED, stored.rejects() - stored.conflicts());
    status.set(Figure.CONFLICTS, stored.conflicts());
    status.set(Figure.MISSING, stored.missing());
    status.set(Figure.TOO_LARGE, stored.tooLarge());
    status.set(Figure.FUTURE_EVENTS, stored.futureEvents());
    status.set(Figure.DISK_FREE_BYTES, stored.diskFree());
    status.set(Figure.DISK_SIZE_BYTES, stored.diskSize());
    if (!stored.conflictingSources().isEmpty()) {
      status.addConcern(
          Completeness.warning(
              "Events may be missing",
              "Different events of %s have the same id, and only the first counts, so the description's 'id' may not be unique. Correct it, run 'hookline connect custom' again, and then 'hookline rejects replay --reason identity_conflict'. If they are only retries, use 'rejects drop' instead."
                  .formatted(String.join(", ", stored.conflictingSources()))));
    }
    if (stored.rows() > 0) {
      status.set(Figure.NEWEST_EVENT_AGE_SECONDS, stored.age());
    }
  }
}
