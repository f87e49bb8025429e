package dev.hookline.cli.installation;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.schema.MigrationException;
import dev.hookline.schema.MigrationReport;
import dev.hookline.schema.Migrator;
import java.util.ArrayList;
import java.util.List;

/** Brings ClickHouse's schema and Kafka's topics to this release. Idempotent. */
public final class Migrations {

  private Migrations() {}

  /**
   * Applies what is missing: the schema first, so that no record waits for a table.
   *
   * @return what was done, one line each; empty when nothing was to do
   * @throws HooklineException naming the server that refused, and why
   */
  public static List<String> apply(Installation target) {
    List<String> done = new ArrayList<>();
    try {
      MigrationReport report = new Migrator(target.migration()).migrate();
      for (String file : report.applied()) {
        done.add("applied " + file + " to " + report.database());
      }
    } catch (MigrationException e) {
      throw HooklineException.error(e.getMessage(), e);
    }
    done.addAll(TopicSetup.apply(target.kafka()));
    return done;
  }
}
