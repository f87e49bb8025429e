package dev.hookline.schema;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads the list of the tables that keep objects, and fills such tables from the events. */
public final class ObjectTables {

  private ObjectTables() {}

  /** All tables of objects, by name. */
  public static List<ObjectTable> read(ClickHouseClient clickHouse, ObjectQueries queries) {
    List<ObjectTable> tables = new ArrayList<>();
    clickHouse.rows(
        queries.tables(),
        row ->
            tables.add(
                new ObjectTable(
                    row.get(0).asText(),
                    row.get(1).asText(),
                    row.get(2).asText(),
                    row.get(3).asText(),
                    row.get(4).asText())));
    return tables;
  }

  /**
   * Writes all objects of the events into their tables again, month by month. The job may run
   * meanwhile. If it is interrupted, run it again.
   *
   * @param names the tables; all if empty
   * @param progress receives the table and month that are being written
   * @return the names of the filled tables
   * @throws HooklineException if a name is not that of a table of objects, or ClickHouse refuses
   */
  public static List<String> refill(
      ClickHouseClient writer,
      ObjectQueries queries,
      List<String> names,
      Consumer<String> progress) {
    List<ObjectTable> all = read(writer, queries);
    List<String> known = all.stream().map(ObjectTable::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw HooklineException.error(
            "'" + name + "' is not a table of objects; these are: " + String.join(", ", known));
      }
    }
    List<Integer> months = new ArrayList<>();
    writer.rows(queries.months(), row -> months.add(row.get(0).asInt()));
    List<ObjectTable> chosen =
        all.stream().filter(table -> names.isEmpty() || names.contains(table.name())).toList();
    for (ObjectTable table : chosen) {
      for (int month : months) {
        progress.accept(table.name() + " from the events of " + month);
        writer.text(queries.refill(table, month), "TSV");
      }
    }
    return chosen.stream().map(ObjectTable::name).toList();
  }
}
