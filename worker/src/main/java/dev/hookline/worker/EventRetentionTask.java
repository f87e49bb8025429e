package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.task.PeriodicTask;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records a cut-off for each source that has events from before its retention, as {@code hookline
 * delete --before} would. The {@link ErasureTask} then deletes them.
 */
final class EventRetentionTask implements PeriodicTask {
  static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(EventRetentionTask.class);
  private static final List<String> TABLES = List.of("events_by_hour", "rejected_events");

  /** A source stays known after its last event has gone. */
  private static final String SOURCES =
      """
      SELECT org, source, min(time) AS first FROM (
          SELECT org, source, hour AS time FROM events_by_hour
          UNION ALL SELECT org, source, received_at FROM rejected_events WHERE toUnixTimestamp64Milli(received_at) > 0
          UNION ALL SELECT org, source, now64(3) FROM deletions)
      WHERE org != '' AND source != '' GROUP BY org, source""";

  private record Source(String org, String source, Instant first) {}

  private final ClickHouseClient writer;
  private final ErasureService erasures;
  private final EventRetention retention;
  private final Supplier<FeedPosition> feed;
  private final Clock clock;
  private FeedPosition checked = FeedPosition.START;
  private Instant checkedHour = Instant.EPOCH;
  private String warning = "";

  EventRetentionTask(
      ClickHouseClient writer,
      ErasureService erasures,
      EventRetention retention,
      Supplier<FeedPosition> feed,
      Clock clock) {
    this.writer = writer;
    this.erasures = erasures;
    this.retention = retention;
    this.feed = feed;
    this.clock = clock;
  }

  @Override
  public void runOnce() {
    FeedPosition position = feed.get();
    Instant hour = clock.instant().truncatedTo(ChronoUnit.HOURS);
    if (position.hasChanged(checked, TABLES) || !hour.equals(checkedHour)) {
      recordCutOffs();
      checked = position;
      checkedHour = hour;
    }
  }

  private void recordCutOffs() {
    List<Source> sources = writer.list(Sql.of(SOURCES), Source.class);
    List<String> unknown =
        retention.bySource().keySet().stream()
            .filter(name -> sources.stream().noneMatch(s -> EventRetention.names(name, s.source())))
            .toList();
    warning =
        unknown.isEmpty()
            ? ""
            : "eventRetentionBySource names %s, but no such source has events; correct or remove it"
                .formatted(String.join(", ", unknown));
    RetentionClock now = RetentionClock.read(writer, clock);
    for (Source source : sources) {
      Instant cutOff = retention.of(source.source()).map(now::cutOff).orElse(Instant.MIN);
      if (source.first().isBefore(cutOff)) {
        // With a misspelled name, the general retention would delete what should be kept.
        if (unknown.stream().anyMatch(retention::isLonger)) {
          throw HooklineException.error("no event is deleted, because " + warning);
        }
        LOG.info(
            "deleting the events of {} in {} before {}", source.source(), source.org(), cutOff);
        erasures.deletions().cutOff(source.org(), source.source(), cutOff);
      }
    }
  }

  @Override
  public String warning() {
    return warning;
  }

  @Override
  public void close() {
    erasures.close();
  }
}
