package dev.hookline.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class EventRetentionTaskIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private final MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());

  @Test
  void eachSourceLosesTheEventsBeforeItsOwnRetention() {
    database.run(
        """
        INSERT INTO normalized_events (org, source, event_id, payload_time, event_time, received_at, ingest_block)
        SELECT 'acme', source, toString(days), now() - toIntervalDay(days) AS time, time, now(), generateUUIDv7()
        FROM (SELECT arrayJoin(['custom-shop', 'custom-ledger', 'github']) AS source, arrayJoin([29, 32, 402]) AS days)""");

    assertThatThrownBy(() -> expire(Map.of("legder", "forever"))).hasMessageContaining("legder");
    assertThatThrownBy(() -> expire(Map.of("shop", "30min"))).hasMessageContaining("from 30d");
    assertThat(database.writer().text("SELECT count() FROM deletions", "TSV")).isEqualTo("0\n");

    assertThat(expire(Map.of("ledger", "forever", "custom-shop", "30d")))
        .containsExactly("custom-ledger\t3", "custom-shop\t1", "github\t2");
  }

  private List<String> expire(Map<String, String> bySource) {
    EventRetention retention = EventRetention.of(Optional.of(Duration.ofDays(400)), bySource);
    try (ErasureService erasures =
        new ErasureService(database.writer(), ErasureConfig.NONE, OutboxConfig.NONE)) {
      new EventRetentionTask(
              database.writer(),
              erasures,
              retention,
              () -> FeedPosition.read(database.writer()),
              Clock.systemUTC())
          .runOnce();
      erasures.sweepNew(step -> {});
    }
    return database
        .writer()
        .text("SELECT source, count() FROM v_events GROUP BY source ORDER BY source", "TSV")
        .lines()
        .toList();
  }
}
