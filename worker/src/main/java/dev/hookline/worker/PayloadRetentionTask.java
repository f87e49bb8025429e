package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.tables.TableErasure;
import dev.hookline.task.PeriodicTask;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/**
 * Deletes the payloads that were received before the retention. The same mutation sets {@code
 * payload_expired}, by which the audit tells such a row from a damaged one. A column TTL could not
 * set that mark, and would need a migration for each change of the setting.
 */
final class PayloadRetentionTask implements PeriodicTask {

  /** Short, because a restore or a replay writes old payloads again. */
  static final Duration INTERVAL = Duration.ofMinutes(10);

  private static final String EVENTS = "normalized_events";

  /** A damaged record has no time of receipt. The id of its block tells when it was stored. */
  private static final String REJECT_TIME =
      "if(toUnixTimestamp64Milli(received_at) = 0, UUIDv7ToDateTime(ingest_block, 'UTC'), received_at)";

  private static final String FIND_EXPIRED =
      """
      SELECT 1 FROM {table:Identifier}
      WHERE payload_expired = 0 AND ${time} < {cutoff:DateTime64(3, 'UTC')} AND ${deletable} LIMIT 1""";
  private static final String DELETE_EXPIRED =
      """
      ALTER TABLE {table:Identifier} UPDATE payload = ${null}, payload_expired = 1
      WHERE payload_expired = 0 AND ${time} < {cutoff:DateTime64(3, 'UTC')} AND ${deletable}""";
  private static final String UNFINISHED_DELETIONS =
      """
      SELECT latest_fail_reason FROM system.mutations
      WHERE database = currentDatabase() AND table = {table:String} AND NOT is_done
          AND position(command, 'payload_expired = 1') > 0
      ORDER BY latest_fail_reason DESC""";

  private final ClickHouseClient writer;
  private final ErasureService erasures;
  private final Duration retention;
  private final Clock clock;

  PayloadRetentionTask(
      ClickHouseClient writer, ErasureService erasures, Duration retention, Clock clock) {
    this.writer = writer;
    this.erasures = erasures;
    this.retention = retention;
    this.clock = clock;
  }

  /** Starts the deletions. ClickHouse finishes them in the background, also after a restart. */
  @Override
  public void runOnce() {
    // The earlier of two clocks, so that one wrong clock deletes nothing early.
    Instant serverTime = writer.one(Sql.of("SELECT now64(3)"), Instant.class);
    Instant now = Collections.min(List.of(clock.instant(), serverTime));
    // Whole days, because a mutation rewrites all payloads of each part that it changes.
    Instant cutoff = now.minus(retention).truncatedTo(ChronoUnit.DAYS);
    Sql all = Sql.of("true");
    if (isDue("rejected_events", REJECT_TIME, cutoff, all)) {
      writer.execute(statement(DELETE_EXPIRED, "rejected_events", REJECT_TIME, cutoff, all));
    }
    if (isDue(EVENTS, "received_at", cutoff, all)) {
      expireEvents(cutoff);
    }
  }

  /**
   * First does what needs the expiring payloads: it gives the users' tables their rows, and applies
   * the erasures, which a restore or a replay may have undone.
   */
  private void expireEvents(Instant cutoff) {
    Sql expiring =
        Sql.of("payload_expired = 0 AND received_at < {cutoff:DateTime64(3, 'UTC')}")
            .bind("cutoff", cutoff);
    TableErasure.Expiry expiry = new TableErasure(writer, warning -> {}).prepareExpiry(expiring);
    if (isDue(EVENTS, "received_at", cutoff, expiry.deletable())) {
      erasures.sweepEvents(expiring);
      writer.execute(statement(DELETE_EXPIRED, EVENTS, "received_at", cutoff, expiry.deletable()));
    }
    if (!expiry.failures().isEmpty()) {
      throw HooklineException.error(
          "some payloads are not deleted, because " + String.join("; ", expiry.failures()));
    }
  }

  @Override
  public void close() {
    erasures.close();
  }

  private boolean isDue(String table, String time, Instant cutoff, Sql deletable) {
    return !isRunning(table)
        && !writer.text(statement(FIND_EXPIRED, table, time, cutoff, deletable), "TSV").isEmpty();
  }

  private static Sql statement(
      String text, String table, String time, Instant cutoff, Sql deletable) {
    return Sql.of(text)
        .with("null", Literals.NULL_TEXT)
        .with("time", time)
        .with("deletable", deletable)
        .bind("table", table)
        .bind("cutoff", cutoff);
  }

  /** Returns whether an earlier deletion, of any worker, is unfinished. */
  private boolean isRunning(String table) {
    List<String> failures = writer.strings(Sql.of(UNFINISHED_DELETIONS).bind("table", table));
    if (!failures.isEmpty() && !failures.get(0).isEmpty()) {
      throw HooklineException.error(
          "ClickHouse cannot delete the old payloads of %s, and keeps trying: %s"
              .formatted(table, failures.get(0).lines().findFirst().orElse("")));
    }
    return !failures.isEmpty();
  }
}
