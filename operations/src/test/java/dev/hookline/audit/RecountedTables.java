package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Base class that inserts hand-written payloads and runs the recount. */
abstract class RecountedTables {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final OffsetRanges AUDITED =
      new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, 1_000)));
  static final String RECEIVED_AT = "2024-05-01 12:00:00";
  static final String PR = "pull_request";
  static final String REVIEW = "pull_request_review";
  static final String TEN = "\"2024-05-01T10:20:00Z\"";
  static final String ELEVEN = "\"2024-05-01T11:20:00.123Z\"";

  static MigratedDatabase database;
  private final Map<String, List<String>> rows = new LinkedHashMap<>();
  int offset;

  @BeforeAll
  static void migrate() {
    database = MigratedDatabase.empty(STACK.clickHouse());
  }

  @BeforeEach
  void empty() {
    database.run("TRUNCATE TABLE normalized_events");
    database.run("TRUNCATE TABLE employee_metrics_hourly");
  }

  void github(String eventType, String body) {
    insert("github", eventType, body, RECEIVED_AT);
  }

  void insert(String source, String eventType, String body, String receivedAt) {
    insert(source, eventType, body, receivedAt, "late", "0");
  }

  void insert(
      String source, String type, String body, String received, String columns, String values) {
    String row =
        "('acme', '%s', '%s', 'e%d', '%s', %d, '%s', %s)"
            .formatted(
                source,
                type,
                offset,
                received,
                offset,
                body.replace("\\", "\\\\").replace("'", "\\'"),
                values);
    rows.computeIfAbsent(columns, c -> new ArrayList<>()).add(row);
    offset++;
  }

  /**
   * Inserts the buffered rows with one statement for each set of columns, because a statement costs
   * more than its rows.
   */
  void flush() {
    rows.forEach(
        (columns, values) ->
            database.run(
                "INSERT INTO normalized_events (org, source, event_type, event_id, received_at,"
                    + " kafka_offset, payload, "
                    + columns
                    + ") VALUES "
                    + String.join(", ", values)));
    rows.clear();
  }

  List<String> cells() {
    flush();
    Sql cells = queries().aggregateCells();
    String select =
        "SELECT source, person_id, formatDateTime(hour, '%Y-%m-%dT%H:%i', 'UTC'), metric, recounted FROM ("
            + cells.text()
            + ") ORDER BY ALL";
    return MigratedDatabase.rows(database.writer(), new Sql(select, cells.parameters()));
  }

  String summary() {
    flush();
    List<String> rows = MigratedDatabase.rows(database.writer(), queries().aggregateSummary());
    assertThat(rows).hasSize(1);
    return rows.get(0);
  }

  static AuditQueries queries() {
    return new AuditQueries(AUDITED);
  }
}
