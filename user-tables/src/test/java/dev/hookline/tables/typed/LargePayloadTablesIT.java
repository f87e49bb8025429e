package dev.hookline.tables.typed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.MissingValues;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A large payload gives its values to a table, or else the table reports that it lacks them. */
class LargePayloadTablesIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private OrdersTable shop;

  @BeforeEach
  void create(@TempDir Path folder) {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
  }

  @Test
  @Thorough
  void aDraftReadsTheSmallerPayloadsFirstAndOnlySomeLargeOnes() {
    for (int i = 0; i < 4; i++) {
      store("large" + i, "'{\"text\":\"' || repeat(repeat('x', 1024), 21000) || '\"}'", 21_504_011);
    }
    store("small", "'{\"cents\":5}'", 11);

    PayloadSample sample =
        PayloadSample.read(
            shop.writer(),
            DraftScope.ofTypes(shop.writer(), "custom-shop", List.of("paid")).condition(),
            SourceHints.NONE);

    assertThat(sample.isIncomplete).isFalse();
    assertThat(sample.payloads()).isEqualTo(4);
    assertThat(sample.fields()).extracting(field -> field.path).contains("text", "cents");
  }

  @Test
  void anArrayThatIsTooLongIsReportedUntilItIsReadAsAString() throws IOException {
    shop.store("e1", "{\"l\": [" + "1,".repeat(10_000) + "1]}");

    shop.apply(OrdersTable.FILE + "  l: {path: l.*, type: Int64}");
    assertThat(missing().hasLostValues()).isTrue();

    shop.apply(OrdersTable.FILE + "  lines: {path: l, type: String}");
    assertThat(missing()).isEqualTo(MissingValues.NONE);
  }

  @Test
  void aPayloadThatWasNeverStoredIsReportedUntilTheLossIsAccepted() throws IOException {
    store("e1", "NULL", 2 << 20);
    shop.apply(OrdersTable.FILE);
    assertThat(missing().hasLostValues()).isTrue();

    shop.expirePayloads();
    assertThat(missing().hasLostValues()).isTrue();

    shop.run(
        "ALTER TABLE typed_orders UPDATE readable = true WHERE true SETTINGS mutations_sync = 2");
    assertThat(missing()).isEqualTo(MissingValues.NONE);
  }

  @Test
  void aPayloadThatTheUserHasDeletedIsNoLoss() throws IOException {
    store("small", "'{}'", 2);
    shop.run(
        "INSERT INTO normalized_events SELECT * REPLACE ('large' AS event_id, now64(3) AS received_at, 2000000 AS payload_size) FROM normalized_events");
    shop.expirePayloads();

    shop.apply(OrdersTable.FILE);

    assertThat(missing()).isEqualTo(new MissingValues(List.of(), true, false));
  }

  private MissingValues missing() {
    shop.fill();
    return new MissingValueTracker(shop.writer(), TypedTables.list(shop.writer()).get(0)).readAll();
  }

  private void store(String id, String payloadSql, int size) {
    shop.run(
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, received_at, payload, payload_size)
        SELECT 'acme', 'custom-shop', 'paid', '%s', toDateTime('2024-03-02') AS time, time, %s, %d"""
            .formatted(id, payloadSql, size));
  }
}
