package dev.hookline.tables;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.config.FolderListing;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.tables.aggregate.AggregateCatalog;
import dev.hookline.tables.aggregate.AggregateMigrator;
import dev.hookline.tables.aggregate.RollupFile;
import dev.hookline.tables.derived.DerivedTable;
import dev.hookline.tables.derived.DerivedTableMigrator;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTableFile;
import dev.hookline.tables.typed.TypedTableMigrator;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes the users' tables match the files of a folder. The typed tables come first, then their
 * aggregates, and then the derived tables, which may read both. An invalid file keeps its old
 * table, stops no other file, and is recorded in {@link RefusedFiles}.
 */
public final class UserTableMigrator {

  /**
   * The codes of UNKNOWN_FUNCTION, UNKNOWN_IDENTIFIER, UNKNOWN_TABLE and SYNTAX_ERROR, whose
   * messages quote only the file. Any other message of ClickHouse may quote a payload.
   */
  private static final Set<Integer> ERRORS_OF_THE_TEXT = Set.of(46, 47, 60, 62);

  private final ClickHouseClient client;
  private final Consumer<String> report;
  private final Map<String, String> refused = new HashMap<>();
  private boolean hasFailed;

  /**
   * Takes the migration user's client, whose timeout also limits each wait for a refresh.
   *
   * @param report gets a line for each table that has changed, and for each error
   */
  public UserTableMigrator(ClickHouseClient client, Consumer<String> report) {
    this.client = client;
    this.report = report;
  }

  /** Applies the files of one folder. */
  public boolean apply(Path directory, String cluster) {
    return apply(List.of(directory), cluster);
  }

  /**
   * Applies the files. It throws no exception, because the users' tables must stop nothing else.
   *
   * @param directories a file replaces the one of its name in an earlier directory
   * @param cluster on which the typed tables are replicated; empty for one server
   * @return false if it has reported an error
   */
  public boolean apply(List<Path> directories, String cluster) {
    hasFailed = false;
    refused.clear();
    List<Path> paths = directories.stream().map(one -> one.toAbsolutePath().normalize()).toList();
    Path path = paths.get(paths.size() - 1);
    TypedTableMigrator typed = new TypedTableMigrator(client, cluster, report);
    DerivedTableMigrator derived = new DerivedTableMigrator(client, report);
    AggregateMigrator aggregates = new AggregateMigrator(client, cluster, report);
    try {
      typed.upgrade();
      if (paths.stream().anyMatch(Files::isDirectory)) {
        TableFolder folder = TableFolder.read(paths);
        for (Path file : folder.listing().others(TableFolder.EXTENSIONS)) {
          report.accept(
              "warning: " + file + " is not read, because it does not end in .yaml, .yml or .sql");
        }
        derived.dropObsolete(folder);
        Map<String, Path> files = yamlFiles(folder);
        aggregates.dropRollupsExcept(files.keySet(), folder);
        Map<String, Path> rollups = applyTypedTables(folder, files, typed);
        applyAggregates(typed.shownTables(), rollups, path, files, aggregates);
        applyDerivedTables(folder, derived);
      } else {
        applyAggregates(typed.shownTables(), Map.of(), path, Map.of(), aggregates);
      }
    } catch (IOException | HooklineException e) {
      refuse(path, path.toString(), e);
    }
    try {
      // The demo has a folder of its own, so the refusals of other folders stay unless they moved.
      RefusedFiles.update(
          client,
          file ->
              paths.stream()
                  .anyMatch(
                      one -> file.startsWith(one) || Files.exists(one.resolve(file.getFileName()))),
          refused);
    } catch (HooklineException e) {
      reportError("the outcome could not be recorded for 'hookline status': " + reason(e));
    }
    return !hasFailed;
  }

  private Map<String, Path> yamlFiles(TableFolder folder) {
    Map<String, Path> files = new LinkedHashMap<>();
    for (Path file : folder.listing().files(FolderListing.YAML)) {
      attempt(file, () -> files.putIfAbsent(TableFolder.tableName(file), file));
    }
    return files;
  }

  /** Returns the remaining files, which define rollups. */
  private Map<String, Path> applyTypedTables(
      TableFolder folder, Map<String, Path> files, TypedTableMigrator migrator) {
    Map<String, Path> rollups = new LinkedHashMap<>();
    files.forEach(
        (name, file) -> {
          attempt(
              file,
              () -> {
                folder.listing().requireUnique(file, FolderListing.YAML);
                if (TableFolder.isRollup(file)) {
                  rollups.put(name, file);
                } else if (FolderListing.isBlank(file)) {
                  reportEmpty(name, file);
                } else {
                  migrator.apply(name, Settings.load(file, TypedTableFile.class, Map.of()), file);
                }
              });
        });
    TypedTables.list(client).stream()
        .filter(table -> !files.containsKey(table.name()))
        .forEach(table -> migrator.hide(table, folder));
    return rollups;
  }

  /** A redirection such as "table draft > NAME.yaml" leaves an empty file if it fails. */
  private void reportEmpty(String name, Path file) {
    if (TypedTables.list(client).stream().anyMatch(table -> table.name().equals(name))
        || AggregateCatalog.list(client).stream().anyMatch(rollup -> rollup.name().equals(name))) {
      throw HooklineException.error("it is empty, but its table exists");
    }
    report.accept("warning: " + file + " is empty, so it defines no table");
  }

  private void applyAggregates(
      List<TypedTable> tables,
      Map<String, Path> rollups,
      Path folder,
      Map<String, Path> files,
      AggregateMigrator migrator) {
    tables.stream()
        .filter(TypedTable::hasKey)
        .forEach(
            table ->
                attempt(
                    files.getOrDefault(table.name(), folder),
                    table.name() + TypedTable.CURRENT,
                    () -> migrator.applyState(table)));
    rollups.forEach(
        (name, file) ->
            attempt(
                file,
                () ->
                    migrator.applyRollup(
                        name, Settings.load(file, RollupFile.class, Map.of()), file, tables)));
    attempt(folder, "a rollup of 0.6.0", () -> migrator.upgradeRollups(tables));
    for (String view : migrator.dropObsolete(tables)) {
      reportError(
          view
              + " does not match its typed table, so it cannot be read until you correct or delete its file");
    }
  }

  private void attempt(Path file, Runnable step) {
    attempt(file, file.toString(), step);
  }

  private void attempt(Path file, String subject, Runnable step) {
    try {
      step.run();
    } catch (SettingException | HooklineException e) {
      refuse(file, subject, e);
    }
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

  private void applyDerivedTables(TableFolder folder, DerivedTableMigrator migrator) {
    for (Path file : folder.listing().files("sql")) {
      try {
        folder.listing().requireUnique(file, "sql");
        migrator.apply(TableFolder.tableName(file), file);
      } catch (IOException | SettingException | HooklineException e) {
        refuse(file, file.toString(), e);
      }
    }
    for (DerivedTable table : migrator.emptyBroken()) {
      reportError(
          "%s reads a column or a table that no longer exists, so it stays empty until you correct or delete %s"
              .formatted(table.view(), table.file()));
    }
  }

  private void reportError(String error) {
    hasFailed = true;
    report.accept("error: " + error);
  }

  /** Omits what ClickHouse appends: the file's text, all tokens that it accepts, its version. */
  private static String reason(Exception e) {
    return (e instanceof IOException ? "it cannot be read as UTF-8 text: " + e : e.getMessage())
        .replaceAll("\\s+", " ")
        .replaceFirst("^.*DB::Exception: ", "")
        .replaceFirst("[ .,:]*(In scope SELECT formatQuery|Expected one of|\\(version).*", "");
  }
}
