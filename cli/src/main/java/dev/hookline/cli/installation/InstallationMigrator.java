package dev.hookline.cli.installation;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.schema.MigrationReport;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.status.Completeness;
import dev.hookline.status.RecoveryState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Migrates the ClickHouse schema and creates the Kafka topics. Idempotent. */
public final class InstallationMigrator {

  /**
   * The outcome of {@link #apply}.
   *
   * @param changes what was done, one line each; empty if nothing changed
   * @param createdDatabase whether ClickHouse had none of Hookline's tables
   */
  public record Result(List<String> changes, boolean createdDatabase) {}

  private InstallationMigrator() {}

  /**
   * Applies what is missing: the schema first, so that no record waits for a table. If the database
   * is new although the job has read records, it is marked as {@linkplain RecoveryState lost}.
   *
   * @throws HooklineException with the server and its error
   */
  public static Result apply(Installation installation) {
    List<String> done = new ArrayList<>();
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
    if (report.isNewDatabase()) {
      markIfLost(installation).ifPresent(done::add);
    }
    requireSamePrefix(installation);
    done.addAll(TopicSetup.apply(installation.kafka(), installation.sync()));
    return new Result(done, report.isNewDatabase());
  }

  /** Returns the advice to recover, if the new database replaces one that had events. */
  private static Optional<String> markIfLost(Installation installation) {
    try (WebhookLog log = new WebhookLog(installation.kafka())) {
      if (!log.jobHasReadRecords()) {
        return Optional.empty();
      }
    }
    // A container that only migrates may lack the writer's password.
    MigrationSettings admin = installation.migration();
    RecoveryState.DATABASE_LOST.store(
        new ClickHouseClient(admin.endpoint(), admin.user(), admin.password(), admin.database()));
    return RecoveryState.DATABASE_LOST.problem().map(Completeness::reason);
  }

  /** Refuses a new prefix while the previous topic exists: nobody would read its unread events. */
  private static void requireSamePrefix(Installation installation) {
    Map<String, String> otherTopics;
    try (WebhookLog log = new WebhookLog(installation.kafka())) {
      otherTopics = log.otherTopics();
    }
    if (otherTopics.isEmpty()) {
      return;
    }
    Sql newest = Sql.of("SELECT topic_id FROM normalized_events ORDER BY received_at DESC LIMIT 1");
    for (String topicId : installation.requireWriter().strings(newest)) {
      if (otherTopics.containsKey(topicId)) {
        throw HooklineException.error(
            "kafka.prefix (HOOKLINE_KAFKA_PREFIX) selects the topic %s, but the stored events came from %s, which may hold unread events; set the previous prefix, or see docs/install/servers.md#change-the-prefix"
                .formatted(installation.kafka().topic(), otherTopics.get(topicId)));
      }
    }
  }
}
