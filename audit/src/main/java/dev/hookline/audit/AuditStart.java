package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/**
 * The start time of an audit. It is chosen so that a wrong clock cannot make the audit claim events
 * that have not arrived yet, or make it sort before an older audit.
 *
 * @param time the earlier of this process's time and ClickHouse's
 * @param order the value of {@code started_at}, by which audits are sorted: {@code time}, or 1 ms
 *     after the latest stored audit if that is later
 */
record AuditStart(Instant time, Instant order) {

  private static final Sql AFTER_STORED_AUDITS =
      Sql.of(
          "SELECT max(greatest(started_at, audited_at)) + toIntervalMillisecond(1) FROM v_audits");

  /** Determines the start time of an audit. Call it before reading the topic's offsets. */
  static AuditStart read(ClickHouseClient clickHouse) {
    Instant time = now(clickHouse);
    Instant afterStored = clickHouse.one(AFTER_STORED_AUDITS, Instant.class);
    return new AuditStart(time, Collections.max(List.of(time, afterStored)));
  }

  /**
   * Returns the earlier of this process's time and ClickHouse's, so that a single clock that is
   * ahead cannot make an audit claim to cover events that have not arrived yet.
   */
  static Instant now(ClickHouseClient clickHouse) {
    Instant here = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    return Collections.min(List.of(here, Audit.now(clickHouse)));
  }
}
