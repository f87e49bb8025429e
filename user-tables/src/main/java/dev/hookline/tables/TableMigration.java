package dev.hookline.tables;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.FolderListing;
import dev.hookline.config.SettingException;
import dev.hookline.schema.ClusterDdl;
import dev.hookline.tables.TableNote.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** One run of {@link UserTableMigrator}, in which the failure of a file stops no other file. */
public final class TableMigration {

  private record Entry(String name, String text) {}

  /** Applies one file. */
  public interface Step {
    void run() throws IOException;
  }

  /**
   * The codes of UNKNOWN_FUNCTION, UNKNOWN_IDENTIFIER, UNKNOWN_TABLE and SYNTAX_ERROR, whose
   * messages quote only the file. Any other message of ClickHouse may quote a payload.
   */
  private static final Set<Integer> ERRORS_OF_THE_TEXT = Set.of(46, 47, 60, 62);

  private final ClickHouseClient client;
  private final String cluster;
  private final Consumer<TableNote> report;
  private final Map<String, String> refused = new HashMap<>();
  private final Map<String, Map<String, String>> catalog = new HashMap<>();
  private final Optional<PlannedTables> plan;
  private final boolean isSchemaOutdated;
  private boolean hasFailed;

  /** With a plan, it is a dry run, which may precede the migration of Hookline's own schema. */
  TableMigration(
      ClickHouseClient client,
      String cluster,
      Consumer<TableNote> report,
      Optional<PlannedTables> plan,
      boolean isSchemaOutdated) {
    this.client = plan.map(planned -> planned.client(client)).orElse(client);
    this.plan = plan;
    this.isSchemaOutdated = isSchemaOutdated;
    this.cluster = cluster;
    this.report = report;
  }

  /** Returns the migration user's client, whose timeout also limits each wait for a refresh. */
  public ClickHouseClient client() {
    return client;
  }

  /** Runs a DDL statement on all replicas. */
  public void execute(String statement) {
    forgetCatalog();
    plan.ifPresentOrElse(
        planned -> planned.add(statement), () -> client.execute(Sql.of(onCluster(statement))));
  }

  /**
   * Returns a query's {@code text} by its {@code name}, and keeps them until the next DDL
   * statement. So an unchanged table needs no query of ClickHouse's metadata for itself.
   */
  public Map<String, String> readCatalog(String query) {
    return catalog.computeIfAbsent(
        query,
        _ ->
            client.list(Sql.of(query), Entry.class).stream()
                .collect(Collectors.toMap(Entry::name, Entry::text)));
  }

  /** Call it with each DDL statement that does not go through {@link #execute}. */
  public void forgetCatalog() {
    catalog.clear();
  }

  /** Returns whether {@link #execute} only plans its statement, so that no row may be written. */
  public boolean isDryRun() {
    return plan.isPresent();
  }

  /** Tells a dry run the columns that a stored table will have. */
  public void planColumns(String table, String declarations) {
    plan.ifPresent(planned -> planned.setColumns(table, declarations));
  }

  /** Runs a check that reads Hookline's own tables, which may lack columns in a dry run. */
  public void checkAgainstSchema(String table, Runnable check) {
    try {
      check.run();
    } catch (ClickHouseException e) {
      if (!isSchemaOutdated
          || (e.code() != ClickHouseException.UNKNOWN_IDENTIFIER
              && e.code() != ClickHouseException.UNKNOWN_TABLE)) {
        throw e;
      }
      reportWarning(
          "%s cannot be checked before the schema is migrated, so it may still be refused: %.200s"
              .formatted(table, reason(e)));
    }
  }

  /** Returns whether any table or view has a qualified name. */
  public boolean exists(String table) {
    String names =
        "SELECT name FROM system.tables WHERE database = splitByChar('.', {table:String})[1] AND name = splitByChar('.', {table:String})[2]";
    return !client.strings(Sql.of(names).bind("table", table)).isEmpty();
  }

  public String onCluster(String statement) {
    return cluster.isEmpty() ? statement : ClusterDdl.rewrite(statement, cluster);
  }

  /** Tells the user of a table that has changed, or is kept without a file. */
  public void report(String line) {
    report(new TableNote(Kind.INFO, "", line));
  }

  public void report(TableNote note) {
    report.accept(note);
  }

  void reportWarning(String warning) {
    report(new TableNote(Kind.WARNING, "", warning));
  }

  public void reportError(String error) {
    hasFailed = true;
    report(new TableNote(Kind.ERROR, "", error));
  }

  /** Attempts a step for each YAML file of a format, with the name of its table. */
  public void forEachFile(
      TableFolder folder, Class<? extends Record> format, BiConsumer<String, Path> step) {
    for (Path file : folder.yamlFiles().values()) {
      if (TableFolder.formatOf(file).equals(format)) {
        attempt(file, () -> step.accept(folder.tableName(file, FolderListing.YAML), file));
      }
    }
  }

  /** Runs a step, and refuses the file if that fails. */
  public void attempt(Path file, Step step) {
    attempt(file, file.toString(), step);
  }

  /** Like {@link #attempt(Path, Step)}, for a message that names something else than the file. */
  public void attempt(Path file, String subject, Step step) {
    try {
      step.run();
    } catch (IOException | SettingException | HooklineException e) {
      refuse(file, subject, e);
    }
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** Returns the message of each refused file. */
  Map<String, String> refused() {
    return refused;
  }

  private void refuse(Path file, String subject, Exception e) {
    String error = subject + ": " + reason(e);
    if (e instanceof SettingException setting) {
      // Within braces, YAML ends a value at its first comma or bracket.
      error = e.getMessage() + (setting.isMalformed() ? " (quote a value that has , or [)" : "");
    }
    reportError(error);
    String message;
    if (ClickHouseException.isTransient(e)) {
      message =
          subject
              + " was not applied, because ClickHouse was unavailable. Run 'hookline migrate' again.";
    } else if (e instanceof ClickHouseException failure
        && !ERRORS_OF_THE_TEXT.contains(failure.code())) {
      message =
          "%s was not applied, because of ClickHouse's error %d. Run 'hookline migrate', which tries again and prints the error."
              .formatted(subject, failure.code());
    } else {
      message =
          "Not applied: %.600s. Correct the file or undo the change, and run 'hookline migrate'."
              .formatted(error);
    }
    refused.putIfAbsent(file.toString(), message);
  }

  /** Omits what ClickHouse appends: the file's text, all tokens that it accepts, its version. */
  static String reason(Exception e) {
    return (e instanceof IOException ? "it cannot be read as UTF-8 text: " + e : e.getMessage())
        .replaceAll("\\s+", " ")
        .replaceFirst("^.*DB::Exception: ", "")
        .replaceFirst("[ .,:]*(In scope SELECT formatQuery|Expected one of|\\(version).*", "");
  }
}
