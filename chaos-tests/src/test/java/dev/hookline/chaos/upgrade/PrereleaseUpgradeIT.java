package dev.hookline.chaos.upgrade;

import static dev.hookline.standalone.system.RunningStack.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.upgrade.Delivery.Stage;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.system.RunningStack;
import dev.hookline.status.RecoveryState;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.docs.Releases;
import dev.hookline.testsupport.junit.Thorough;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code hookline up} on the two formats before 0.1.0, whose job's state is discarded. */
class PrereleaseUpgradeIT {

  private static final String IDENTITIES =
      "SELECT concat(org, ':', source, ':', delivery_id, ':', content_hash) FROM normalized_events FINAL";

  private static final String DELIVERIES =
      """
      SELECT source, event_type, delivery_id, payload FROM normalized_events FINAL
      WHERE org = 'acme' AND lower(hex(SHA256(payload))) = content_hash
          AND source IN ('github', 'jira')
      ORDER BY kafka_offset LIMIT 2 BY source, event_type, delivery_id = ''""";

  /** The job has committed these records' offsets, as it does for the blocks in a checkpoint. */
  private static final String DELETE_LAST_ROWS =
      "ALTER TABLE normalized_events DELETE WHERE kafka_offset >= %d SETTINGS mutations_sync = 1";

  private record Sent(String source, String eventType, String deliveryId, String payload) {
    Delivery again() {
      return new Delivery(Stage.STORED, source, eventType, deliveryId, payload);
    }
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path work;

  @ParameterizedTest
  @ValueSource(strings = {"9e70f71c", "283adc86"})
  @Thorough(except = 1)
  void everyEventCountsOnceAfterAnUpgrade(String commit) throws Exception {
    Path snapshot = Releases.ofCheckout().directory(commit).resolve("installation.tar.gz");
    execute(work, "tar", "--no-same-owner", "-xzf", snapshot.toString());
    Path home = work.resolve("home");
    execute(home, "cp", "-r", Checkout.root() + "/conf", "conf");
    List<String> events;
    List<Sent> sent;
    try (EmbeddedClickHouse server = EmbeddedClickHouse.startForTests(home.resolve("clickhouse"))) {
      ClickHouseClient old =
          new ClickHouseClient(
              URI.create(server.httpUrl()), server.user(), server.password(), "hookline");
      events = old.strings(Sql.of(IDENTITIES));
      sent = old.list(Sql.of(DELIVERIES), Sent.class);
      Sql late = Sql.of("SELECT quantileExact(0.8)(kafka_offset) FROM normalized_events");
      old.execute(Sql.of(DELETE_LAST_ROWS.formatted(old.one(late, Long.class))));
      assertThat(old.strings(Sql.of(IDENTITIES))).isNotEmpty().hasSizeLessThan(events.size());
    }
    assertThat(sent).anyMatch(each -> each.source.equals("jira") && !each.deliveryId.isEmpty());

    try (RunningStack stack =
        RunningStack.start(
            UpgradeChecks.hookline(home, UpgradeChecks.CLASS_PATH), home, Map.of())) {
      assertThat(RecoveryState.read(stack.installation.auditor()).problem()).isEmpty();
      Delivery.send(sent.stream().map(Sent::again).toList(), stack.installation);

      assertThat(stack.audit().get("physical_duplicates").asInt()).isZero();
      assertThat(stack.installation.auditor().strings(Sql.of(IDENTITIES)))
          .containsExactlyInAnyOrderElementsOf(events);
      assertThat(stack.number("SELECT sum(events) FROM v_events_by_hour")).isEqualTo(events.size());
      assertThat(stack.number("SELECT count() FROM v_pull_request_objects")).isPositive();
    }
  }
}
