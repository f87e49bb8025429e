package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.Password;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who reads payloads: the whole schema, with the grants of {@code hookline up}. */
class PayloadAccessIT {
  private static final String PAYLOAD = "top-secret";
  private static final List<String> TABLES = List.of("normalized_events", "rejected_events");

  @TempDir static Path home;
  private static MigratedDatabase database;

  @BeforeAll
  static void start() {
    database = MigratedDatabase.withRealGrants(home, /* sync= */ true);
    for (String table : TABLES) {
      run(
          Password.JOB,
          "INSERT INTO %s (org, payload) SELECT 'acme', '%s'".formatted(table, PAYLOAD));
    }
  }

  @AfterAll
  static void stop() {
    database.server().close();
  }

  private static String run(Password user, String sql) {
    return database.as(user).text(sql, "TSV").strip();
  }

  private static void assertDenied(String sql) {
    assertThatThrownBy(() -> run(Password.ANALYST, sql), "%s", sql)
        .hasMessageContaining("Not enough privileges")
        .hasMessageNotContaining(PAYLOAD);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v_events", "v_rejected_events"})
  void theAnalystReadsAllThatTheAuditorReadsButThePayload(String view) {
    String withPayloads = view + "_with_payloads";
    assertThat(run(Password.AUDITOR, "SELECT payload FROM " + withPayloads)).isEqualTo(PAYLOAD);
    assertThat(run(Password.ANALYST, "SELECT * FROM " + view))
        .contains("acme")
        .isEqualTo(run(Password.AUDITOR, "SELECT * EXCEPT (payload) FROM " + withPayloads));
    assertDenied("SELECT payload FROM " + withPayloads);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM TABLE",
        "SELECT * FROM (SELECT org FROM TABLE SETTINGS additional_table_filters = {'TABLE': 'empty(payload)'})",
        "SELECT payload FROM TABLE FINAL",
        "SELECT payload FROM TABLE SETTINGS enable_analyzer = 0",
        "SELECT COLUMNS('^payload$') FROM TABLE",
        "SELECT count() FROM TABLE PREWHERE payload LIKE 'top%'",
        "SELECT org FROM TABLE ORDER BY payload",
        "SELECT payload FROM merge('hookline', '^TABLE$')",
        "SELECT payload FROM loop(hookline.TABLE) LIMIT 1",
        "SELECT * FROM view(SELECT payload FROM TABLE)"
      })
  void theAnalystReadsNoPayloadFromATable(String sql) {
    TABLES.forEach(table -> assertDenied(sql.replace("TABLE", table)));
  }

  /** ClickHouse checks neither the constraints on a subquery's settings, nor grants in this one. */
  @ParameterizedTest
  @ValueSource(strings = {"v_events", "internal_events_unmerged", "v_rejected_events"})
  void aFilterInTheSettingsDoesNotReachThePayloads(String view) {
    String sql =
        """
        SELECT org FROM (SELECT org FROM %s SETTINGS additional_table_filters = {
            'hookline.normalized_events': 'empty(payload)', 'hookline.rejected_events': 'empty(payload)'})"""
            .formatted(view);
    assertThat(run(Password.ANALYST, sql)).isEqualTo("acme");
  }

  @Test
  void theAnalystReadsEveryOtherView() {
    String sql =
        """
        SELECT name FROM system.tables WHERE database = 'hookline' AND match(name, '^(v|internal)_')
            AND NOT endsWith(name, '_with_payloads') AND empty(parameterized_view_parameters)""";
    assertThat(run(Password.ANALYST, sql).lines())
        .contains("v_completeness")
        .allSatisfy(view -> run(Password.ANALYST, "SELECT * FROM " + view));
  }

  @Test
  void aLaterViewDoesNotOpenThePayloads() {
    run(
        Password.MIGRATION,
        "CREATE VIEW later AS SELECT upper(payload) AS text FROM normalized_events");
    assertDenied("SELECT text FROM later");
  }

  @ParameterizedTest
  @ValueSource(strings = {"restore_0123456789ab_staged", "erase_0123456789ab_values"})
  void stagingTablesWithPayloadsAreClosed(String table) {
    run(Password.WRITER, "CREATE TABLE " + table + " AS normalized_events");
    try {
      assertDenied("SELECT payload FROM " + table);
    } finally {
      run(Password.WRITER, "DROP TABLE " + table + " SYNC");
    }
  }

  @Test
  void everyTableWithAPayloadIsCovered() {
    String sql =
        """
        SELECT table FROM system.columns WHERE database = 'hookline' AND name = 'payload'
            AND table IN (SELECT name FROM system.tables WHERE engine <> 'View')""";
    assertThat(run(Password.WRITER, sql).lines()).containsExactlyInAnyOrderElementsOf(TABLES);
  }
}
