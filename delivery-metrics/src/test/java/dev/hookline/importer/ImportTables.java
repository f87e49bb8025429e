package dev.hookline.importer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.factstore.FactStore;
import dev.hookline.reconciler.EventTables;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;

/** Extends the test tables with imports, catalogs and facts. */
public final class ImportTables extends EventTables implements AutoCloseable {
  public ImportTables(EmbeddedClickHouse server, String database) {
    super(server, database);
  }

  void applyCatalog(String org, JsonNode catalog) {
    if (catalog.isObject()) {
      Sql insert = Sql.of("INSERT INTO catalogs SELECT {org:String}, {document:String}, 1");
      writer.execute(insert.bind("org", org).bind("document", catalog.toString()));
    }
  }

  void updateFacts() {
    flush();
    FactStore.updateAll(writer);
  }

  /** Imports into these tables. The listener sees each event after it is stored. */
  public Importer.Result runImport(
      String org, ImportPlan plan, Path directory, Consumer<OutgoingDelivery> listener)
      throws IOException {
    flushEvents();
    Consumer<OutgoingDelivery> gateway = delivery -> add(delivery, Instant.now());
    return new Importer(
            org,
            writer,
            gateway.andThen(listener),
            directory.resolve(org),
            System.out::println,
            step -> {})
        .run(plan);
  }

  @Override
  public void close() {}
}
