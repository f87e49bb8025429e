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
import org.jspecify.annotations.Nullable;

/**
 * Extends the test tables with imports, catalogs and facts. The tables may be those of a running
 * stack.
 */
public final class ImportTables extends EventTables implements AutoCloseable {
  private final @Nullable RunningStack stack;

  public ImportTables(EmbeddedClickHouse server, String database) {
    super(server, database);
    this.stack = null;
  }

  /**
   * Uses the tables of a running stack, which are filled through its gateway, Kafka and the job.
   */
  ImportTables(RunningStack stack) throws IOException {
    super(stack.clickHouse("writer"), stack.clickHouse("analyst"));
    this.stack = stack;
  }

  @Override
  public void add(OutgoingDelivery delivery, Instant receivedAt) {
    if (stack == null) {
      super.add(delivery, receivedAt);
    } else {
      stack.send(delivery);
    }
  }

  @Override
  protected void flushEvents() {
    if (stack == null) {
      super.flushEvents();
    } else {
      stack.awaitRows(writer);
    }
  }

  void applyCatalog(String org, JsonNode catalog) {
    if (catalog.isObject()) {
      Sql insert = Sql.of("INSERT INTO catalogs SELECT {org:String}, {document:String}, 1");
      writer.execute(insert.bind("org", org).bind("document", catalog.toString()));
    }
  }

  /** Computes the facts, or waits for the running stack's worker to do so. */
  void updateFacts() {
    flush();
    if (stack == null) {
      FactStore.updateAll(writer);
    } else {
      stack.awaitFacts(writer);
    }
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
  public void close() {
    if (stack != null) {
      stack.close();
    }
  }
}
