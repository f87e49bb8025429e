package dev.hookline.standalone.check;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Parallel;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.QueryWords;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.tables.ComputedKind.Invalidation;
import dev.hookline.tables.aggregate.Aggregate;
import dev.hookline.tables.aggregate.AggregateCatalog;
import dev.hookline.tables.aggregate.AggregateKind;
import dev.hookline.tables.derived.DerivedTable;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.worker.ConfidentialTitleTask;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs tests one after another in a database that has the user's tables. */
final class TestRunner {
  private static final ObjectReader ROWS =
      new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).reader();
  private static final Sql FILLED_TABLES =
      Sql.of(
          "SELECT DISTINCT table FROM system.parts WHERE database = currentDatabase() AND active AND rows > 0 AND NOT startsWith(table, 'schema_migrations')");
  private static final Sql REJECTS =
      Sql.of(
          "SELECT concat('the job rejected ', event_id, ' as ', reason, ': ', detail) FROM rejected_events LIMIT 5");

  private final CheckDatabase database;
  private final ClickHouseClient writer;
  private final Function<List<WebhookRecord>, Map<String, byte[]>> job;
  private final List<TypedTable> typed;
  private final List<Aggregate> rollups;
  private final List<DerivedTable> derived;

  TestRunner(CheckDatabase database, Function<List<WebhookRecord>, Map<String, byte[]>> job) {
    this.database = database;
    this.writer = database.writer;
    this.job = job;
    this.typed = TypedTables.list(writer);
    this.rollups = AggregateCatalog.list(writer);
    this.derived = DerivedTable.list(writer);
  }

  /** Returns why the test fails, or no line if it passes. */
  List<String> run(TestFile test, List<WebhookRecord> records) {
    Parallel.map(
        writer.strings(FILLED_TABLES),
        table -> writer.text("TRUNCATE TABLE `" + table + "`", "TSV"));
    job.apply(records).forEach((table, rows) -> writer.insert(table, "RowBinary", rows));
    List<String> failures = new ArrayList<>();
    String sql = database.redirect(test.query());
    updateTables(QueryWords.of(sql, database.admin), failures);
    failures.addAll(RowComparison.differences(test, query(sql)));
    if (!failures.isEmpty()) {
      failures.addAll(writer.strings(REJECTS));
    }
    return failures;
  }

  /**
   * Does at once what the worker and ClickHouse's schedule would do within some time. It leaves out
   * the tables that the query cannot read, so that a test is as quick with fifty tables as with
   * one.
   */
  private void updateTables(Set<String> words, List<String> failures) {
    Predicate<String> isRead = name -> words.contains(name) || words.contains("merge");
    List<DerivedTable> refreshed =
        derived.stream().filter(table -> isRead.test(table.view())).toList();
    refreshed.forEach(table -> words.addAll(QueryWords.of(table.query(), database.admin)));
    List<String> rolledUp =
        rollups.stream()
            .filter(rollup -> isRead.test(rollup.storedName()))
            .map(rollup -> rollup.input().storedName())
            .toList();
    words.addAll(rolledUp);
    FeedPosition position = FeedPosition.read(writer);
    for (TypedTable table : typed) {
      if (isRead.test(table.storedName())) {
        TypedTables.fill(writer, table, position.eventPartitions(), Sql.of("true"))
            .ifPresent(failures::add);
      }
    }
    ConfidentialTitleTask.ofIssues(writer, () -> position).runOnce();
    if (!rolledUp.isEmpty()) {
      AggregateKind.INSTANCE.recompute(
          writer, new Invalidation(rolledUp::contains, /* isUrgent= */ true, failures::add));
    }
    refreshed.forEach(table -> writer.execute(Sql.of("SYSTEM REFRESH VIEW " + table.view())));
    refreshed.forEach(table -> writer.execute(Sql.of("SYSTEM WAIT VIEW " + table.view())));
  }

  private List<JsonNode> query(String sql) {
    String rows =
        database
            .reader
            .withServerTimeout()
            .plusSetting("output_format_json_quote_denormals", "1") // or NaN would equal NULL
            .plusSetting("max_result_rows", Integer.toString(ClickHouseClient.MAX_ROWS))
            .plusSetting("max_result_bytes", Integer.toString(16 << 20))
            .text(sql, "JSONCompactEachRow");
    try {
      return ROWS.readTree(rows.lines().collect(Collectors.joining(",", "[", "]")))
          .valueStream()
          .toList();
    } catch (IOException e) {
      throw HooklineException.error("the query's result cannot be read; remove its FORMAT", e);
    }
  }
}
