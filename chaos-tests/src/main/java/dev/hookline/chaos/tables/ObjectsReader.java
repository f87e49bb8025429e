package dev.hookline.chaos.tables;

import dev.hookline.chaos.checker.ObjectsAgree.Comparison;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.ObjectQueries;
import dev.hookline.schema.ObjectTable;
import dev.hookline.schema.ObjectTables;
import java.util.ArrayList;
import java.util.List;

/** Compares the object tables with the events, using the audit's queries. */
public final class ObjectsReader {

  private ObjectsReader() {}

  /** Compares all object tables. The job must have caught up. */
  public static List<Comparison> read(ClickHouseClient writer, String database) {
    ObjectQueries queries = new ObjectQueries(database);
    String events = database + ".v_events";
    String copy = database + ".chaos_events";
    // Without merges the events are in thousands of parts, so read them only once.
    writer.text(
        "CREATE OR REPLACE TABLE " + copy + " ENGINE = Memory AS SELECT * FROM " + events, "TSV");
    List<Comparison> comparisons = new ArrayList<>();
    for (ObjectTable table : ObjectTables.read(writer, queries)) {
      writer.rows(
          queries.comparison(table).replace(events, copy),
          row -> {
            List<String> differences = new ArrayList<>();
            row.get(2).forEach(text -> differences.add(text.asText()));
            comparisons.add(new Comparison(table.name(), row.get(0).asLong(), differences));
          });
    }
    writer.text("DROP TABLE " + copy + " SYNC", "TSV");
    if (comparisons.isEmpty()) {
      throw new IllegalStateException(database + " has no object table");
    }
    return comparisons;
  }
}
