package dev.hookline.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.SqlTemplate;
import dev.hookline.contract.ContentHash;
import dev.hookline.schema.internal.ClusterCheck;
import dev.hookline.schema.internal.History;
import dev.hookline.schema.internal.MigrationClient;
import dev.hookline.schema.internal.MigrationLog;
import dev.hookline.schema.internal.Prerelease;
import dev.hookline.schema.internal.PrivilegeCheck;
import dev.hookline.schema.internal.ViewMigrator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the pending migrations of each {@link Schema}, and then the changed views of all.
 *
 * <p>A migration is recorded after its last statement, and every statement is idempotent. So a
 * migration that failed half-way runs again from its start, and two processes may migrate at the
 * same time. Nothing is applied if an applied file was changed or is missing, or if a pending file
 * is out of order.
 */
public final class Migrator {

  private static final Logger LOG = LoggerFactory.getLogger(Migrator.class);

  private final MigrationSettings settings;
  private final List<Schema> schemas;
  private final MigrationClient client;
  private final ClusterCheck cluster;
  private final SqlTemplate template;

  /** Uses the schemas of this build. */
  public Migrator(MigrationSettings settings) {
    this(settings, Schema.all());
  }

  /** Uses the given schemas, of which the first is the pipeline's. */
  public Migrator(MigrationSettings settings, List<Schema> schemas) {
    this(settings, schemas, /* isDryRun= */ false);
  }

  private Migrator(MigrationSettings settings, List<Schema> schemas, boolean isDryRun) {
    this.settings = settings;
    this.schemas = List.copyOf(schemas);
    this.client = new MigrationClient(settings, isDryRun);
    this.cluster = new ClusterCheck(client, settings);
    this.template =
        new SqlTemplate()
            .identifier("database", settings.database())
            .text("job_password_sha256", sha256(settings.jobPassword()))
            .text("auditor_password_sha256", sha256(settings.auditorPassword()))
            .text("writer_password_sha256", sha256(settings.writerPassword()))
            .text("analyst_password_sha256", sha256(settings.analystPassword()))
            .text("builder_password_sha256", "0".repeat(64)); // see WorkDatabase
  }

  /** Returns the problems that would stop {@link #migrate}, each with its fix. Changes nothing. */
  public List<String> check() {
    List<String> problems = new ArrayList<>();
    List<Runnable> checks =
        List.of(
            cluster::refuseUnsupportedEngines,
            cluster::beforeMigration,
            () -> schemas.forEach(schema -> log(schema).validVersions()),
            this::checkPrivileges);
    for (Runnable check : checks) {
      try {
        check.run();
      } catch (MigrationException e) {
        problems.add(e.getMessage());
        if (e.getCause() instanceof ClickHouseException cause && !cause.isRejected()) {
          break; // without a connection, each check fails alike
        }
      }
    }
    return problems.stream().distinct().toList();
  }

  /** Checks only until the users are created, because an upgrade needs fewer privileges. */
  private void checkPrivileges() {
    Schema pipeline = schemas.get(0);
    List<Integer> recorded = log(pipeline).validVersions();
    boolean createsUsers =
        pipeline.migrations().stream()
            .filter(Migration::createsRequiredUsers)
            .anyMatch(file -> !recorded.contains(file.version()) && !file.isSkippedAfter(recorded));
    if (createsUsers && hasUsers()) {
      List<String> grants = PrivilegeCheck.missing(client, settings);
      if (!grants.isEmpty()) {
        throw new MigrationException(
            "the migration's user lacks privileges; ask ClickHouse's administrator to run:\n"
                + String.join("\n", grants));
      }
    }
  }

  /** Returns what {@link #migrate} would apply and drop, and changes nothing. */
  public MigrationReport dryRun() {
    return new Migrator(settings, schemas, /* isDryRun= */ true).migrate();
  }

  /** Runs {@link #migrate(Supplier)} for a caller that has no Kafka. */
  public MigrationReport migrate() {
    return migrate(() -> "");
  }

  /**
   * Applies the pending migrations in order, and then makes the views match their files.
   *
   * @param topicId returns Kafka's id of the topic; called only for a database from before 0.1.0,
   *     whose rows lack it
   * @throws MigrationException if the database does not match the files, or a statement fails or
   *     times out
   */
  public MigrationReport migrate(Supplier<String> topicId) {
    cluster.refuseUnsupportedEngines();
    cluster.beforeMigration();
    List<List<Integer>> recorded =
        new ArrayList<>(schemas.stream().map(schema -> log(schema).validVersions()).toList());
    MigrationLog pipelineLog = log(schemas.get(0));
    Prerelease prerelease = new Prerelease(client);
    if (recorded.get(0).isEmpty() && pipelineLog.isOfPrerelease()) {
      if (client.isDryRun()) {
        throw new MigrationException(
            "a dry run cannot plan for a database from before 0.1.0, whose tables are all created again; migrate without --dry-run");
      }
      prerelease.setAside();
    }
    boolean isNew = recorded.get(0).isEmpty() && !prerelease.isSetAside();
    List<String> applied = new ArrayList<>();
    List<String> denied = new ArrayList<>();
    if (History.precedesBaseline(recorded.get(0))) {
      applied.addAll(applyHistory(pipelineLog));
      recorded.set(0, pipelineLog.validVersions());
    }
    for (int i = 0; i < schemas.size(); i++) {
      applied.addAll(applyPending(schemas.get(i), recorded.get(i), denied));
    }
    if (!client.isDryRun() && prerelease.isSetAside()) {
      prerelease.copy(topicId);
    }
    ViewMigrator viewMigrator = new ViewMigrator(client, template, schemas);
    List<String> appliedViews = viewMigrator.apply();
    List<String> droppedViews = viewMigrator.dropObsolete();
    if (!client.isDryRun()) {
      cluster.afterMigration();
    }
    return new MigrationReport(
        settings.database(), isNew, needsRebuild(), applied, denied, appliedViews, droppedViews);
  }

  /** Returns the names of the files that it has applied. */
  private List<String> applyHistory(MigrationLog log) {
    List<String> applied = new ArrayList<>();
    // The log is read for each file, which must not run after another process has passed it.
    for (Optional<Migration> next = History.next(log.validVersions());
        next.isPresent();
        next = History.next(log.validVersions())) {
      apply(next.get(), new ArrayList<>());
      log.add(next.get());
      applied.add(next.get().fileName());
      client.logApplied(next.get().fileName());
    }
    History.awaitIndexes(client, settings.statementTimeout());
    return applied;
  }

  private boolean needsRebuild() {
    return !client.isDryRun()
        && schemas.get(0).tables().contains(StoredTask.TABLE)
        && client
            .query(StoredTask.RECOVERY.query(), String.class, "reading task_states")
            .contains("UPGRADING");
  }

  /** Returns the names of the files that it has applied. */
  private List<String> applyPending(Schema schema, List<Integer> recorded, List<String> denied) {
    List<String> applied = new ArrayList<>();
    for (Migration migration : schema.migrations()) {
      if (recorded.contains(migration.version())) {
        continue;
      }
      if (migration.isSkippedAfter(recorded)) {
        log(schema).add(migration);
      } else if (migration.needsUsers() && !hasUsers()) {
        LOG.info("Skipped {}: this server does not support CREATE USER", migration.fileName());
      } else if (apply(migration, denied)) {
        if (migration.createsRequiredUsers() && !settings.cluster().isEmpty()) {
          requireQuorum();
        }
        log(schema).add(migration);
        applied.add(migration.fileName());
        client.logApplied(migration.fileName());
      }
    }
    return applied;
  }

  private MigrationLog log(Schema schema) {
    return new MigrationLog(client, schema, settings.database());
  }

  /** Returns false if it has added statements of an optional migration to {@code denied}. */
  private boolean apply(Migration migration, List<String> denied) {
    boolean complete = true;
    int number = 0;
    for (String statement : migration.statements()) {
      number++;
      String sql = template.fill(statement);
      try {
        client.execute(sql, migration.fileName() + ", statement " + number);
      } catch (MigrationException e) {
        // After a denied CREATE USER, each statement about that user fails with another error.
        if (!migration.isOptional() || (denied.isEmpty() && !e.isAccessDenied())) {
          throw e;
        }
        denied.add(client.forServer(sql));
        complete = false;
      }
    }
    return complete;
  }

  private static String sha256(String password) {
    return ContentHash.of(password.getBytes(UTF_8));
  }

  /** Returns whether CREATE USER works. The embedded engine has no writable user directory. */
  private boolean hasUsers() {
    Sql writableDirectories =
        Sql.of(
            "SELECT name FROM system.user_directories WHERE type IN ('local_directory', 'replicated', 'memory')");
    try {
      return !client
          .query(writableDirectories, String.class, "looking for user directories")
          .isEmpty();
    } catch (MigrationException e) {
      if (e.isAccessDenied()) {
        return true; // the embedded engine lets its migration user read the table
      }
      throw e;
    }
  }

  /**
   * Makes inserts wait for a majority of the replicas. Otherwise the loss of one replica could lose
   * checkpointed rows.
   */
  private void requireQuorum() {
    for (String user : List.of(MigrationSettings.JOB, MigrationSettings.WRITER)) {
      client.execute(
          "ALTER USER " + user + " MODIFY SETTINGS insert_quorum = 'auto'", "setting the quorum");
    }
  }
}
