package dev.hookline.cli.installation;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.TableSync;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.maintenance.erasure.CredentialRemoval;
import dev.hookline.maintenance.erasure.RowRewrite;
import dev.hookline.schema.MigrationReport;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.status.Completeness;
import dev.hookline.status.RebuildRequest;
import dev.hookline.status.RecoveryState;
import dev.hookline.tables.UserTableMigrator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Migrates the ClickHouse schema and creates the Kafka topics. Idempotent. */
public final class InstallationMigrator {

  /**
   * The outcome of {@link #apply}.
   *
   * @param changes lines for the user, which say what was changed and what is left to do by hand
   * @param createdDatabase whether ClickHouse contained none of Hookline's tables before
   */
  public record Result(List<String> changes, boolean createdDatabase) {}

  private InstallationMigrator() {}

  /**
   * Applies the pending ClickHouse migrations, and then creates the missing Kafka topics. If the
   * database is new although the Flink job has read records before, the old database must have been
   * lost, which is recorded as a {@link RecoveryState}.
   *
   * @throws HooklineException if ClickHouse or Kafka reports an error
   */
  public static Result apply(Installation installation) {
    List<String> done = new ArrayList<>();
    completeErasures(installation);
    MigrationReport report =
        new Migrator(installation.migration()).migrate(() -> topicId(installation));
    done.addAll(changes(report));
    if (!report.denied().isEmpty()) {
      done.add(
          "the migration's user may not run these statements; ask an administrator to run them, or to run 'hookline migrate':");
      report.denied().forEach(statement -> done.add(statement + ";"));
    }
    installation
        .clickhouse()
        .builderPassword()
        .ifPresent(
            secret -> done.addAll(WorkDatabase.open(installation.migration(), secret.reveal())));
    if (installation.sync()) {
      int tables = TableSync.apply(migrationClient(installation));
      if (tables > 0) {
        done.add("turned on syncing to disk for %s".formatted(Numbers.count(tables, "table")));
      }
    }
    RebuildRequest.add(migrationClient(installation));
    if (report.isNewDatabase()) {
      markIfLost(installation).ifPresent(done::add);
    }
    if (report.needsRebuild()) {
      RecoveryState.UPGRADING.problem().map(Completeness::reason).ifPresent(done::add);
    }
    requireSamePrefix(installation);
    done.addAll(TopicSetup.apply(installation.kafka(), installation.sync()));
    return new Result(done, report.isNewDatabase());
  }

  /**
   * Reports the changes of the schema and of the users' tables, without making them.
   *
   * @return false if a file would be refused
   */
  public static boolean dryRun(Installation installation, Consumer<String> report) {
    MigrationSettings settings = installation.migration();
    List<String> changes = changes(new Migrator(settings).dryRun());
    changes.forEach(report);
    return new UserTableMigrator(installation.migrationClient().orElseThrow(), report)
        .dryRun(installation.tableFolders(), settings.cluster(), !changes.isEmpty());
  }

  private static List<String> changes(MigrationReport report) {
    List<String> done = new ArrayList<>();
    Stream.concat(report.applied().stream(), report.appliedViews().stream())
        .forEach(file -> done.add("applied " + file + " to " + report.database()));
    for (String view : report.droppedViews()) {
      done.add("dropped the view " + view + ", which this release does not have");
    }
    return done;
  }

  /** Logs how many stored payloads have a credential, if any has. Call it after {@link #apply}. */
  public static void reportCredentials(Installation installation, Consumer<String> log) {
    try {
      new CredentialRemoval(migrationClient(installation)).warning().ifPresent(log);
    } catch (ClickHouseException e) { // the installation works without the count
      log.accept("warning: the stored credentials were not counted: " + e.getMessage());
    }
  }

  /**
   * Checks whether a newly created database replaces a lost one, which is the case if the Flink job
   * has already committed Kafka offsets. If so, records the loss in ClickHouse and returns the
   * advice to run a recovery.
   */
  private static Optional<String> markIfLost(Installation installation) {
    try (WebhookLog log = new WebhookLog(installation.kafka())) {
      if (!log.jobHasReadRecords()) {
        return Optional.empty();
      }
    }
    RecoveryState.DATABASE_LOST.store(migrationClient(installation));
    return RecoveryState.DATABASE_LOST.problem().map(Completeness::reason);
  }

  private static String topicId(Installation installation) {
    try (WebhookLog log = new WebhookLog(installation.kafka())) {
      return log.topicId();
    }
  }

  private static void completeErasures(Installation installation) {
    ClickHouseClient client = migrationClient(installation);
    if (hasDatabase(client)) {
      RowRewrite.completeCommitted(client);
    }
  }

  /** Also returns false if ClickHouse is unavailable, which the migration reports with advice. */
  private static boolean hasDatabase(ClickHouseClient client) {
    try {
      client.execute(Sql.of("SELECT 1"));
      return true;
    } catch (ClickHouseException e) {
      if (e.isRejected() && e.code() != ClickHouseException.UNKNOWN_DATABASE) {
        throw e;
      }
      return false;
    }
  }

  /** A container that only migrates may lack the writer's password. */
  private static ClickHouseClient migrationClient(Installation installation) {
    MigrationSettings admin = installation.migration();
    return new ClickHouseClient(admin.endpoint(), admin.user(), admin.password(), admin.database());
  }

  /**
   * Fails if {@code kafka.prefix} has changed while the previous topic still exists, because the
   * unread events in that topic would never be processed.
   */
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
            "kafka.prefix (HOOKLINE_KAFKA_PREFIX) selects the topic %s, but the stored events came from %s, which may hold unread events; set the previous prefix, or see docs/install/several-installations.md#change-the-prefix"
                .formatted(installation.kafka().topic(), otherTopics.get(topicId)));
      }
    }
  }
}
