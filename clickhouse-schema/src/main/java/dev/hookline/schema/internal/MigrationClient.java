package dev.hookline.schema.internal;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.ClusterDdl;
import dev.hookline.schema.MigrationException;
import dev.hookline.schema.MigrationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the statements of a migration, and names the statement in each error. */
public final class MigrationClient {

  private static final Logger LOG = LoggerFactory.getLogger(MigrationClient.class);

  private final MigrationSettings settings;
  private final ClickHouseClient client;
  private final boolean isDryRun;
  private final List<String> skipped = new ArrayList<>();

  /** Creates a client for the migration's user. */
  public MigrationClient(MigrationSettings settings) {
    this(settings, /* isDryRun= */ false);
  }

  /** In a dry run, {@link #execute} sends nothing. */
  public MigrationClient(MigrationSettings settings, boolean isDryRun) {
    this.isDryRun = isDryRun;
    this.settings = settings;
    // The database of the settings may not exist yet.
    this.client =
        new ClickHouseClient(
            settings.endpoint(),
            settings.user(),
            settings.password(),
            "default",
            settings.statementTimeout());
  }

  /**
   * Runs a SELECT or INSERT as {@link ClickHouseClient#list} does. The parameter {@code database}
   * is bound here.
   *
   * @param step names the statement in errors
   * @throws MigrationException if the server rejects the statement or times out
   */
  public <T> List<T> query(Sql sql, Class<T> type, String step) {
    try {
      return client.list(sql.bind("database", settings.database()), type);
    } catch (ClickHouseException e) {
      String advice =
          e.isRejected() ? "" : ". Every statement is idempotent: run the migration again";
      throw new MigrationException(
          "%s, as user %s: %s%s".formatted(step, settings.user(), e.getMessage(), advice), e);
    }
  }

  /**
   * Runs a statement, and fails like {@link #query}. If the settings name a cluster, DDL runs on
   * all its replicas.
   */
  public void execute(String statement, String step) {
    if (isDryRun) {
      skipped.add(statement);
    } else {
      query(Sql.of(forServer(statement)), Object.class, step);
    }
  }

  /** Logs that a file was applied, unless this is a dry run. */
  public void logApplied(String file) {
    if (!isDryRun) {
      LOG.info("Applied {} to {}", file, settings.database());
    }
  }

  public boolean isDryRun() {
    return isDryRun;
  }

  /** Returns whether a dry run has skipped a change of the columns that a star selects. */
  boolean hasSkippedColumnsOf(String table) {
    Pattern change =
        Pattern.compile(
            "ALTER TABLE \\S+\\." + table + "\\s[^;]*?\\bCOLUMN (?![^\n]* MATERIALIZED )");
    return skipped.stream().anyMatch(change.asPredicate());
  }

  /** Returns a statement as {@link #execute} sends it. */
  public String forServer(String statement) {
    String cluster = settings.cluster();
    return cluster.isEmpty() ? statement : ClusterDdl.rewrite(statement, cluster);
  }
}
