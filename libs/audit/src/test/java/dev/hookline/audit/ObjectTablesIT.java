package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.ObjectQueries;
import dev.hookline.schema.ObjectTables;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the audit finds in a table of objects, how it is corrected, and where results are kept. */
class ObjectTablesIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String DATABASE = "with_objects";

  private static ClickHouseClient writer;

  @BeforeAll
  static void create() {
    EmbeddedClickHouse server = STACK.clickHouse();
    URI url = URI.create(server.httpUrl());
    Migrator.withoutObjects(
            MigrationSettings.of(
                    url,
                    EmbeddedClickHouse.WRITER,
                    server.writerPassword(),
                    server.analystPassword())
                .withDatabase(DATABASE))
        .migrate();
    writer =
        new ClickHouseClient(url, EmbeddedClickHouse.WRITER, server.writerPassword(), DATABASE);
    run(
        "CREATE TABLE things (id String, version UInt64) ENGINE = ReplacingMergeTree(version) ORDER"
            + " BY id");
    run(
        "CREATE MATERIALIZED VIEW fill_things TO things AS SELECT entity_id AS id,"
            + " toUInt64(toUnixTimestamp(payload_time)) AS version FROM normalized_events WHERE"
            + " entity_id <> ''");
    run("CREATE TABLE others AS things");
    run(
        "CREATE MATERIALIZED VIEW fill_others TO others AS SELECT actor_id AS id, version FROM"
            + " normalized_events WHERE actor_id <> ''");
  }

  @AfterAll
  static void drop() {
    run("DROP DATABASE " + DATABASE);
  }

  @BeforeEach
  void fill() {
    run("TRUNCATE TABLE normalized_events");
    run("TRUNCATE TABLE things");
    run(
        "INSERT INTO normalized_events (event_id, entity_id, payload_time) VALUES ('1', 'a',"
            + " '1970-01-01 00:01:40'), ('2', 'a', '1970-01-01 00:01:30'), ('3', 'b', '2024-05-01 00:00:00')");
  }

  @Test
  void theAuditNamesWhatDiffersAndTheCommandThatCorrectsIt() throws Exception {
    assertThat(objects(false, step -> {})).isEqualTo(new Recounts.Objects(2, 0, List.of()));
    run("TRUNCATE TABLE things");

    assertThat(objects(false, step -> {}))
        .isEqualTo(
            new Recounts.Objects(
                2,
                2,
                List.of(
                    "differences in things: 2 (run 'hookline refill things'): a lacks version 100; b"
                        + " lacks version 1714521600")));

    assertThat(refill("things")).containsExactly("things");
    assertThat(objects(false, step -> {}).differing()).isZero();
  }

  @Test
  void anObjectInFlightIsNotADifference() throws Exception {
    run("TRUNCATE TABLE things");
    Consumer<String> arrives =
        step -> {
          if (step.startsWith("deliveries arrive")) {
            run("INSERT INTO things VALUES ('a', 100)");
          }
        };

    assertThat(objects(true, arrives).messages())
        .containsExactly(
            "differences in things: 1 (run 'hookline refill things'): b lacks version 1714521600");
  }

  @Test
  void refillDefaultsToAllTablesAndRejectsUnknownOnes() throws Exception {
    run("TRUNCATE TABLE things");
    assertThat(refill()).contains("others", "things");
    assertThat(objects(false, step -> {}).differing()).isZero();

    assertThatThrownBy(() -> refill("audits"))
        .hasMessageContainingAll("'audits' is not a table of objects; these are: ", "things");
  }

  @Test
  void resultsAreStoredIfTheWriterIsConfigured() throws Exception {
    AuditReport report =
        new AuditReport(
            true,
            Optional.empty(),
            new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, 9))),
            new AuditComparison.Findings(9, 0, 0, 8, 1, 0, 0, 0, 0, 0),
            new AuditReport.Aggregates(1, 2, 0),
            new AuditReport.Views(3, 0, 0),
            new AuditReport.Objects(4, 0, 5),
            false,
            List.of(new AuditReport.Example("lost", "it's the event at partition 0, offset 3")));

    assertThat(AuditLog.add(Optional.of(writer), report)).isEmpty();
    assertThat(AuditLog.add(Optional.empty(), report))
        .contains(
            "this result is not stored in the table audits: the installation file has no"
                + " clickhouse.writerPassword");
    assertThat(
            AuditLog.add(
                    Optional.of(
                        new ClickHouseClient(
                            URI.create(STACK.clickHouse().httpUrl()),
                            EmbeddedClickHouse.WRITER,
                            "wrong",
                            DATABASE)),
                    report)
                .orElseThrow())
        .startsWith("this result is not stored in the table audits: ClickHouse at ")
        .doesNotContain("\n");

    assertThat(
            writer.text(
                "SELECT now() - audited_at < 60, * EXCEPT audited_at FROM v_audits",
                "JSONCompactEachRow"))
        .isEqualTo(
            "[1, null, false, true, 9, 0, 0, 8, 1, 0, 0, 0, 0, 0, 1, 2, 0, 3, 0, 4, 0, 5, false, \"%s\"]\n"
                .formatted(report.toJson().toString().replace("\"", "\\\"")));
  }

  private static Recounts.Objects objects(boolean deliveriesContinue, Consumer<String> progress)
      throws InterruptedException {
    return new Recounts(writer, () -> deliveriesContinue, Duration.ofMillis(1), progress)
        .objects(new ObjectQueries(DATABASE));
  }

  private static List<String> refill(String... tables) {
    return ObjectTables.refill(writer, new ObjectQueries(DATABASE), List.of(tables), step -> {});
  }

  private static void run(String sql) {
    writer.text(sql, "TSV");
  }
}
