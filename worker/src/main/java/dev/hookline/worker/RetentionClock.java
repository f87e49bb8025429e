package dev.hookline.worker;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The time from which a retention counts back. */
record RetentionClock(Instant now) {

  /** Takes the earlier of two clocks, so that one wrong clock deletes nothing early. */
  static RetentionClock read(ClickHouseClient client, Clock clock) {
    Instant server = client.one(Sql.of("SELECT now64(3)"), Instant.class);
    Instant own = clock.instant();
    return new RetentionClock(own.isBefore(server) ? own : server);
  }

  /** Returns a whole day, because a mutation rewrites each part that it changes. */
  Instant cutOff(Duration retention) {
    return now.minus(retention).truncatedTo(ChronoUnit.DAYS);
  }
}
