package dev.hookline.cli.installation;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.schema.MigrationException;
import dev.hookline.schema.MigrationReport;
import dev.hookline.schema.Migrator;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Migrates the ClickHouse schema and creates the Kafka topics. Idempotent. */
public final class Migrations {

  private Migrations() {}

  /**
   * Applies what is missing: the schema first, so that no record waits for a table.
   *
   * @return what was done, one line each; empty if nothing changed
   * @throws HooklineException with the server and its error
   */
  public static List<String> apply(Installation installation) {
    List<String> done = new ArrayList<>();
    try {
      MigrationReport report = new Migrator(installation.migration()).migrate();
      Stream.concat(report.applied().stream(), report.appliedViews().stream())
          .forEach(file -> done.add("applied " + file + " to " + report.database()));
      for (String view : report.droppedViews()) {
        done.add("dropped the view " + view + ", which this release does not have");
      }
      if (!report.denied().isEmpty()) {
        done.add(
            "the migration's user may not run these statements; ask an administrator to run them, or to run 'hookline migrate':");
        report.denied().forEach(statement -> done.add(statement + ";"));
      }
    } catch (MigrationException e) {
      throw HooklineException.error(e.getMessage(), e);
    }
    done.addAll(TopicSetup.apply(installation.kafka(), installation.sync()));
    return done;
  }
}
