package dev.hookline.audit;

import dev.hookline.audit.AuditReport.Example;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.ArrayList;
import java.util.List;

/** Formats the differences that an audit found in the tables as examples for its report. */
final class DifferenceExamples {

  private record DuplicatedEvent(int inPartition, long atOffset, long rows, long blocks) {
    String describe() {
      String cause =
          blocks == 1
              ? "in one block: it was accepted again after its token was dropped"
              : "in " + blocks + " blocks: its record was read again";
      return "the event at partition %s, offset %s is stored %s times, %s"
          .formatted(inPartition, atOffset, rows, cause);
    }
  }

  private DifferenceExamples() {}

  /** Returns examples of rows that are stored more than once, with the likely cause. */
  static List<Example> ofPhysicalDuplicates(ClickHouseClient clickHouse, AuditQueries queries) {
    Sql sql = queries.physicalDuplicates(AuditComparison.EXAMPLES_PER_FIELD);
    return clickHouse.list(sql, DuplicatedEvent.class).stream()
        .map(event -> new Example("physical_duplicates", event.describe()))
        .toList();
  }

  static List<Example> of(
      AggregateRecounter.Summary hours,
      AggregateRecounter.Summary view,
      List<ObjectFindings> objects) {
    List<Example> examples = new ArrayList<>();
    examples.addAll(cells("aggregate_difference", hours));
    examples.addAll(cells("view_difference", view));
    examples.addAll(objects(objects));
    return examples;
  }

  private static List<Example> objects(List<ObjectFindings> tables) {
    return tables.stream()
        .filter(table -> table.differing() > 0)
        .map(
            table ->
                "differences in %s: %d (run 'hookline rebuild'), such as: %s"
                    .formatted(table.table(), table.differing(), table.differences().get(0)))
        .map(text -> new Example("object_difference", text))
        .toList();
  }

  private static List<Example> cells(String field, AggregateRecounter.Summary recount) {
    return recount.examples().stream()
        .limit(AuditComparison.EXAMPLES_PER_FIELD)
        .map(cell -> new Example(field, cell))
        .toList();
  }
}
