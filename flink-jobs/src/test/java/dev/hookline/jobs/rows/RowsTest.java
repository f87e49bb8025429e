package dev.hookline.jobs.rows;

import static dev.hookline.jobs.TestEvent.TIME;
import static dev.hookline.jobs.TestEvent.event;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WireRecord;
import dev.hookline.jobs.TestEvent;
import dev.hookline.jobs.metrics.HourTotals;
import dev.hookline.jobs.metrics.PersonHour;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.provider.Metric;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.NormalizedEvent.Payload;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.RowWriter;
import dev.hookline.sink.clickhouse.TableSchema;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RowsTest {

  @Test
  void anEventFillsEveryColumnInTheTablesOrder() {
    Map<String, Object> row = rowOf(event("a").offset(7));
    assertThat(row)
        .containsEntry("org", "acme")
        .containsEntry("source", "github")
        .containsEntry("event_id", "a")
        .containsEntry("late", 0L)
        .containsEntry("kafka_offset", 7L)
        .containsEntry("contributions", Map.of("pr_merged", 1L))
        .containsEntry("hourly_off", 0L)
        .containsEntry("import_keys", List.of(11L))
        .containsEntry("payload", "{}")
        .containsEntry("payload_size", 2L);
  }

  @Test
  void theEarlierDeliveryHasTheHigherVersion() {
    assertThat(EventRows.version(TIME)).isGreaterThan(EventRows.version(TIME.plusMillis(1)));
    assertThat(EventRows.version(Instant.ofEpochMilli(1))).isEqualTo(Long.MAX_VALUE);
    assertThat(rowOf(event("a").received(TIME)).get("version"))
        .isEqualTo(Long.MAX_VALUE - TIME.toEpochMilli() + 1);
  }

  @Test
  void thePartitionIsTheMonthInUtc() {
    assertThat(
            EventRows.partition(
                event("a").at(Instant.parse("2026-02-28T23:59:59.999Z")).normalized()))
        .isEqualTo(202602);
    assertThat(EventRows.month(Instant.EPOCH)).isEqualTo(197001);
    assertThat(
            HourRows.partition(
                new PersonHour(
                    "o",
                    "s",
                    "p",
                    Instant.parse("2026-03-01T00:00:00Z").toEpochMilli(),
                    HourTotals.NONE)))
        .isEqualTo(202603);
  }

  @Test
  void aFormIsStoredAsJsonWithItsOriginalSize() {
    Map<String, Object> row = rowOf(event("a").form("x=1&payload=%7B%22b%22%3A+1%7D"));
    assertThat(row).containsEntry("payload", "{\"b\": 1}").containsEntry("payload_size", 30L);
  }

  @Test
  void invalidUtf8AndNulBecomeTheReplacementCharacter() throws Exception {
    byte[] body = {'{', '"', (byte) 0xC3, 0, '"', '}'};
    assertThat(payloadOf(body)).isEqualTo("{\"\uFFFD\uFFFD\"}");
  }

  @Test
  void theLargestBodyIsStoredWhole() throws Exception {
    byte[] body = "x".repeat(Topics.MAX_BODY_BYTES).getBytes(UTF_8);
    assertThat(new String(body, UTF_8).equals(payloadOf(body))).isTrue();
  }

  @Test
  void anEncodedEventKeepsTheBodyAsReceivedAndHoldsCleanJsonOnlyOnce() {
    TestEvent json = event("a").body("{\"a\":\"" + "ä".repeat(100_000) + "\"}");
    for (TestEvent event : List.of(json, json.body("{\"\0\":1}"), json.form("payload=%7B%7D"))) {
      assertThat(event.encoded().body()).isEqualTo(event.body().getBytes(UTF_8));
    }
    assertThat(json.encoded().differingBody()).isNull();
  }

  @Test
  void withoutHourlyActivityAnEncodedEventHasNoPerson() {
    TestEvent event = event("a").person("person-4711");
    EncodedEvent encoded = new EventEncoder(/* hourlyActivity= */ false).encode(event.normalized());
    assertThat(encoded.contribution()).isNull();
    assertThat(new String(encoded.row(), UTF_8)).doesNotContain("person-4711");
    assertThat(new String(event.encoded().row(), UTF_8)).contains("person-4711");
  }

  @Test
  void anHourFillsEveryColumnAndCountsItsEventsInTheVersion() {
    HourTotals totals =
        HourTotals.NONE.plus(Map.of(Metric.REVIEWS, 1L)).plus(Map.of(Metric.REVIEW_LATENCY_MS, 9L));
    PersonHour hour = new PersonHour("acme", "github", "9", 3_600_000, totals);
    Map<String, Object> row = written(HourRows.SCHEMA, out -> HourRows.write(hour, out));
    assertThat(row)
        .containsEntry("hour", 3_600_000L)
        .containsEntry("reviews", 1L)
        .containsEntry("review_latency_ms", 9L)
        .containsEntry("pr_opened", 0L)
        .containsEntry("events", 2L)
        .containsEntry("version", 2L);
  }

  @Test
  void aRejectFillsEveryColumn() {
    KafkaRecord kafkaRecord =
        new KafkaRecord(
            "webhook-events", 2, 9, 0, new WireRecord(null, Map.of(), new byte[] {'a', 0, 'b'}));
    Map<String, Object> row =
        reject(Reject.ofRecord(kafkaRecord, RejectReason.MISSING_HEADER, "d\0"));
    assertThat(row)
        .containsEntry("topic", "webhook-events")
        .containsEntry("kafka_partition", 2L)
        .containsEntry("kafka_offset", 9L)
        .containsEntry("reason", "missing_header")
        .containsEntry("detail", "d\uFFFD")
        .containsEntry("received_at", Instant.EPOCH)
        .containsEntry("payload", "a\0b")
        .containsEntry("payload_size", 3L);
  }

  @Test
  void aLargeConflictKeepsItsBody() {
    TestEvent large = event("a").body("x".repeat(2 << 20));
    Map<String, Object> row = reject(Reject.ofConflict(large.encoded(), "d"));
    assertThat(large.body().equals(row.get("payload"))).isTrue();
    assertThat(row).containsEntry("payload_size", 2L << 20);
  }

  private static Object payloadOf(byte[] body) throws MalformedBodyException {
    NormalizedEvent event = event("a").normalized();
    NormalizedEvent with =
        new NormalizedEvent(
            event.identity(),
            event.receipt(),
            event.subject(),
            event.time(),
            event.credit(),
            Payload.of(body, body, ContentType.JSON),
            List.of(),
            List.of());
    Map<String, Object> row = written(EventRows.SCHEMA, out -> EventRows.write(with, out));
    assertThat(row).containsEntry("payload_size", (long) body.length);
    return row.get("payload");
  }

  private static Map<String, Object> rowOf(TestEvent event) {
    return written(EventRows.SCHEMA, out -> EventRows.write(event.normalized(), out));
  }

  private static Map<String, Object> reject(Reject reject) {
    return written(RejectRows.SCHEMA, out -> RejectRows.write(reject, out));
  }

  /**
   * Returns the row that a mapper writes, and asserts that its columns are in the schema's order.
   */
  private static Map<String, Object> written(TableSchema schema, Consumer<RowWriter> mapper) {
    Map<String, Object> row = new LinkedHashMap<>();
    RowWriter writer =
        (RowWriter)
            Proxy.newProxyInstance(
                RowsTest.class.getClassLoader(),
                new Class<?>[] {RowWriter.class},
                (proxy, method, arguments) -> {
                  assertThat(row).doesNotContainKey((String) arguments[0]);
                  row.put(
                      (String) arguments[0],
                      arguments[1] instanceof byte[] bytes
                          ? new String(bytes, UTF_8)
                          : arguments[1]);
                  return proxy;
                });
    mapper.accept(writer);
    assertThat(row.keySet())
        .containsExactlyElementsOf(schema.columns().stream().map(Column::name).toList());
    return row;
  }
}
