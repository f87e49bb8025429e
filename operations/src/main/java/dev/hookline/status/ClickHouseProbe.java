package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.application.Application;
import dev.hookline.application.ApplicationProgress;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.status.Observation.ComponentHealth;
import dev.hookline.status.Observation.Concern;
import dev.hookline.status.Observation.Fault;
import dev.hookline.status.Observation.LostFiles;
import dev.hookline.status.Observation.Measurement;
import dev.hookline.status.Observation.Progress;
import dev.hookline.status.Observation.RefusalWarning;
import dev.hookline.status.Observation.Warning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the part of the status that comes from ClickHouse: row counts, free disk space, audit
 * results, and the progress of the application, such as the delivery metrics.
 */
final class ClickHouseProbe {

  /**
   * The share of free disk space below which {@code hookline status} warns. The
   * HooklineDiskNearlyFull alert uses the same limit.
   */
  private static final double MIN_FREE_DISK_SHARE = 0.1;

  /**
   * Selects the figures about the stored events and the disk. It finds the newest event with ORDER
   * BY and LIMIT, because max() would not use the skip index.
   */
  private static final String STORED =
      """
      WITH (SELECT received_at FROM internal_events_unmerged ORDER BY received_at DESC LIMIT 1) AS newest
      SELECT count() AS rows, greatest(0, ifNull(dateDiff('second', newest, now64(3)), 0)) AS age,
        (SELECT count() FROM internal_events_unmerged WHERE payload_size > 1024 * 1024) AS too_large,
        (SELECT count() FROM internal_events_unmerged
          WHERE received_at >= now() - INTERVAL 7 DAY AND event_time_source = 'future') AS future_events,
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

  private ClickHouseProbe() {}

  /**
   * Queries ClickHouse. If a query fails, returns the observations made so far, and reports
   * ClickHouse as not up.
   */
  static List<Observation> read(
      ClickHouseClient clickHouse, Application application, JsonNode gatewaySettings) {
    List<Observation> found = new ArrayList<>();
    found.add(new Progress(application.unknownProgress()));
    try {
      found.addAll(figures(clickHouse));
      RecoveryState.read(clickHouse).problem().map(Fault::new).ifPresent(found::add);
      List<Observation> losses = LossProbe.read(clickHouse);
      found.addAll(AuditProbe.read(clickHouse, /* isLossExplained= */ !losses.isEmpty()));
      found.addAll(losses);
      ApplicationProgress progress = application.progress(clickHouse);
      found.add(new Progress(progress));
      progress
          .of(ApplicationProgress.ALL_ORGANISATIONS)
          .warningsWithErrors()
          .forEach(text -> found.add(new Warning(text)));
      found.addAll(unauthorizedSources(clickHouse, gatewaySettings));

      found.add(new ComponentHealth(Component.CLICKHOUSE, Health.UP));
    } catch (ClickHouseException e) {
      String problem = e.getMessage();
      // A missing marks file is reported with the generic code for C++ exceptions, so it can only
      // be recognized by the operating system's error text.
      if (e.isRejected() && problem.contains("No such file or directory")) {
        found.add(new LostFiles());
        problem = Completeness.LOST_FILES + " " + problem;
      }
      found.add(new ComponentHealth(Component.CLICKHOUSE, healthAfter(e, problem)));
    }
    return found;
  }

  private static Health healthAfter(ClickHouseException failure, String problem) {
    if (failure.getCause() instanceof IOException cause) {
      return Health.ofFailure(cause, problem);
    }
    return failure.code() == ClickHouseException.TIMEOUT_EXCEEDED
        ? new Health(Health.State.UNKNOWN, problem)
        : Health.notReady(problem);
  }

  static Optional<String> fullDisk(long free, long size) {
    if (free >= size * MIN_FREE_DISK_SHARE) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "ClickHouse's disk is nearly full, with %.1f of %.1f GB free: see docs/operate/monitoring.md#disk-space",
            free / 1e9,
            size / 1e9));
  }

  /**
   * Warns about sources that probably use a wrong secret: the gateway has answered at least three
   * deliveries in a row with 401, and the last stored event is over an hour old. The result also
   * has the number of such sources.
   */
  private static List<Observation> unauthorizedSources(
      ClickHouseClient clickHouse, JsonNode gatewaySettings) {
    List<Observation> found = new ArrayList<>();
    Set<String> refused = new HashSet<>();
    for (JsonNode entry : gatewaySettings.path("refusals")) {
      if (entry.path("consecutive_401s").asLong() >= MIN_CONSECUTIVE_401S) {
        refused.add(entry.path("org").asText() + "/" + entry.path("source").asText());
      }
    }
    if (!refused.isEmpty()) {
      for (QuietSource quiet : clickHouse.list(Sql.of(QUIET_SOURCES), QuietSource.class)) {
        if (refused.contains(quiet.org() + "/" + quiet.source())) {
          found.add(
              new RefusalWarning(
                  "%s/%s gets only 401, and its last event is from %s: see docs/operate/troubleshooting.md#refused-deliveries"
                      .formatted(quiet.org(), quiet.source(), quiet.last())));
        }
      }
    }
    found.add(new Measurement(Figure.UNAUTHORIZED_SOURCES, found.size()));
    return found;
  }

  private static List<Observation> figures(ClickHouseClient clickHouse) {
    List<Observation> found = new ArrayList<>();
    Stored stored = clickHouse.one(Sql.of(STORED), Stored.class);
    found.add(new Measurement(Figure.ROWS, stored.rows()));
    found.add(new Measurement(Figure.REJECTED, stored.rejects() - stored.conflicts()));
    found.add(new Measurement(Figure.CONFLICTS, stored.conflicts()));
    found.add(new Measurement(Figure.MISSING, stored.missing()));
    found.add(new Measurement(Figure.TOO_LARGE, stored.tooLarge()));
    found.add(new Measurement(Figure.FUTURE_EVENTS, stored.futureEvents()));
    found.add(new Measurement(Figure.DISK_FREE_BYTES, stored.diskFree()));
    found.add(new Measurement(Figure.DISK_SIZE_BYTES, stored.diskSize()));
    if (!stored.conflictingSources().isEmpty()) {
      found.add(
          new Concern(
              Completeness.warning(
                  "Events may be missing",
                  "Different events of %s have the same id, and only the first counts, so the description's 'id' may not be unique. Correct it, run 'hookline connect custom' again, and then 'hookline rejects replay --reason identity_conflict'. If they are only retries, use 'rejects drop' instead."
                      .formatted(String.join(", ", stored.conflictingSources())))));
    }
    if (stored.rows() > 0) {
      found.add(new Measurement(Figure.NEWEST_EVENT_AGE_SECONDS, stored.age()));
    }
    fullDisk(stored.diskFree(), stored.diskSize()).map(Warning::new).ifPresent(found::add);
    return found;
  }
}
