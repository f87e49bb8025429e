package dev.hookline.importer;

import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.schema.MigratedDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;

/** Runs an import whose events go straight into a test's database. */
final class TestImport {
  private TestImport() {}

  /** Imports with a journal in the directory. The listener sees each event after it is added. */
  static Importer.Result run(
      MigratedDatabase database,
      String org,
      ImportPlan plan,
      Path directory,
      Consumer<OutgoingDelivery> listener)
      throws IOException {
    database.events().flushEvents();
    Consumer<OutgoingDelivery> gateway = delivery -> database.events().add(delivery, Instant.now());
    return new Importer(
            org,
            database.writer(),
            gateway.andThen(listener),
            directory.resolve(org),
            System.out::println,
            step -> {})
        .run(plan);
  }
}
