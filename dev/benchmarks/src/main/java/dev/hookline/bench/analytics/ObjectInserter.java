package dev.hookline.bench.analytics;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.objects.ObjectTable;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Inserts the objects of events into their tables, without the job. */
final class ObjectInserter {

  private static final int MAX_BUFFERED_BYTES = 16 << 20;

  private final ClickHouseClient server;
  private final Map<ObjectType, ObjectTable> tables;
  private final Map<ObjectTable, ByteArrayOutputStream> buffers = new HashMap<>();

  ObjectInserter(ClickHouseClient server) {
    this.server = server;
    this.tables = ObjectTable.all(server);
  }

  void add(NormalizedEvent event) {
    for (ModelObject object : event.objects()) {
      ObjectTable table = tables.get(ObjectTypes.of(object));
      ByteArrayOutputStream rows = buffers.computeIfAbsent(table, t -> new ByteArrayOutputStream());
      table.write(object, rows);
      if (rows.size() >= MAX_BUFFERED_BYTES) {
        send(table);
      }
    }
  }

  void flush() {
    List.copyOf(buffers.keySet()).forEach(this::send);
  }

  private void send(ObjectTable table) {
    String target = "%s (%s)".formatted(table.name(), table.columns());
    server.insert(target, "RowBinary", buffers.remove(table).toByteArray());
  }
}
