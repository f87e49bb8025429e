package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.schema.objects.ObjectTable;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares each record of the model with its table. */
class ObjectRecordsIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Map<Class<?>, String> TYPES =
      Map.of(
          String.class,
          "String",
          long.class,
          "UInt64",
          Long.class,
          "UInt64",
          boolean.class,
          "Bool",
          Instant.class,
          "DateTime64(3, 'UTC')",
          List.class,
          "Array(String)");

  @Test
  void aRowOfEachTableIsFoundByItsKey() {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    for (ObjectTable table : ObjectTable.all(database.writer()).values()) {
      database.run(
          "INSERT INTO %s (org, source, event_id) VALUES ('a', 'b', 'c')".formatted(table.name()));
      List<String> keys = new ArrayList<>();
      table.readDigests(database.writer(), Sql.of("true"), row -> keys.add(row.key()));
      List<String> found = new ArrayList<>();
      table.readDigests(database.writer(), table.hasKeyIn(keys), row -> found.add(row.key()));
      assertThat(found).as(table.name()).hasSize(1).isEqualTo(keys);
    }
  }

  @Test
  void eachTableHasTheColumnsOfItsRecord() {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    for (ObjectType type : ObjectTypes.all()) {
      List<String> expected = new ArrayList<>(List.of("ingest_block UUID"));
      for (ObjectType.Column column : type.columns()) {
        String name = TYPES.get(column.type());
        expected.add(column.name() + " " + (column.nullable() ? "Nullable(" + name + ")" : name));
      }
      assertThat(
              database.rows(
                  "SELECT name, replaceOne(type, 'LowCardinality(String)', 'String') FROM system.columns WHERE database = currentDatabase() AND table = '%s'"
                      .formatted(type.table())))
          .as(type.table())
          .containsExactlyInAnyOrderElementsOf(expected);
      assertThat(
              database
                  .rows(
                      "SELECT engine_full FROM system.tables WHERE database = currentDatabase() AND name = '%s'"
                          .formatted(type.table()))
                  .get(0))
          .startsWith("ReplacingMergeTree(version) ")
          .contains("ORDER BY (org, source, ")
          .contains("non_replicated_deduplication_window = 0");
    }
  }
}
