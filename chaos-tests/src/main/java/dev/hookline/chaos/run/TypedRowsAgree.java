package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.PaymentsAgree;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.stack.Wait;
import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that the {@code payments} typed table has each payment event exactly once, with the amount
 * that was sent. A payment whose outcome the sender does not know needs a row only if it is in
 * {@code v_events}.
 */
final class TypedRowsAgree {

  private static final String NAME = "TypedRowsAgree";

  private static final String ROWS =
      """
      SELECT concat(org, ':', {source:String}, ':', event_id) AS identity,
          ifNull(toString(cents), 'NULL') AS amount
      FROM hookline_own.payments""";

  record Row(String identity, String amount) {}

  private TypedRowsAgree() {}

  /**
   * Compares the typed table and its aggregates with what was sent, and retries until they agree or
   * the timeout passes, because the worker fills them asynchronously. Call it only after the job
   * has caught up with Kafka.
   */
  static List<Violation> check(ClickHouseClient reader, Observations observed, Duration timeout) {
    Supplier<List<Violation>> violations =
        () ->
            Stream.concat(
                    compare(read(reader), observed).stream(),
                    PaymentsAgree.check(reader, observed).stream())
                .toList();
    try {
      return new Wait("the typed table and its aggregates to agree with what was sent", timeout)
          .pollingEvery(Duration.ofSeconds(1))
          .until(violations::get, List::isEmpty);
    } catch (Wait.TimedOutException e) {
      return violations.get();
    }
  }

  private static List<Row> read(ClickHouseClient reader) {
    List<Row> rows = new ArrayList<>();
    reader.forEach(Sql.of(ROWS).bind("source", ChaosWorkload.BATCH_SOURCE), Row.class, rows::add);
    return rows;
  }

  static List<Violation> compare(List<Row> rows, Observations observed) {
    Set<String> missing = new TreeSet<>(observed.history().acknowledged());
    observed.tables().events().forEach(event -> missing.add(event.identity()));
    missing.removeIf(identity -> !identity.contains(":" + ChaosWorkload.BATCH_SOURCE + ":"));
    if (missing.isEmpty()) {
      return List.of(new Violation("NotVacuous", "batches", "no element was accepted"));
    }
    List<Violation> violations = new ArrayList<>();
    for (Row row : rows) {
      String sent = Integer.toString(ChaosWorkload.cents(row.identity()));
      if (!missing.remove(row.identity())) {
        violations.add(new Violation(NAME, row.identity(), "has a typed row too many"));
      } else if (!row.amount().equals(sent)) {
        violations.add(new Violation(NAME, row.identity(), row.amount() + " cents, not " + sent));
      }
    }
    missing.forEach(identity -> violations.add(new Violation(NAME, identity, "has no typed row")));
    return violations;
  }
}
