package dev.hookline.tables;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Makes the users' tables match the files of a folder. The typed tables come first, then their
 * aggregates, and then the derived tables, which may read both. An invalid file keeps its old
 * table, and stops no other file.
 */
public final class UserTableMigrator {

  private final ClickHouseClient client;
  private final Consumer<String> report;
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

  /**
   * Applies the files. It throws no exception, because the users' tables must stop nothing else.
   *
   * @param cluster on which the typed tables are replicated; empty for one server
   * @return false if it has reported an error
   */
  public boolean apply(Path directory, String cluster) {
    hasFailed = false;
    Path path = directory.toAbsolutePath().normalize();
    TypedTableMigrator typed = new TypedTableMigrator(client, cluster, report);
    DerivedTableMigrator derived = new DerivedTableMigrator(client, report);
    AggregateMigrator aggregates = new AggregateMigrator(client, cluster, report);
    try {
      typed.upgrade();
      if (Files.isDirectory(path)) {
        TableFolder folder = TableFolder.read(path);
        derived.dropObsolete(folder);
        Map<String, Path> files = yamlFiles(folder);
        aggregates.dropRollupsExcept(files.keySet(), folder);
        Map<String, Path> rollups = applyTypedTables(folder, files, typed);
        applyAggregates(typed.shownTables(), rollups, aggregates);
        applyDerivedTables(folder, derived);
      } else {
        applyAggregates(typed.shownTables(), Map.of(), aggregates);
      }
    } catch (IOException | HooklineException e) {
      reportError(path + ": " + reason(e));
    }
    return !hasFailed;
  }

  private Map<String, Path> yamlFiles(TableFolder folder) {
    Map<String, Path> files = new LinkedHashMap<>();
    for (Path file : folder.files("ya?ml")) {
      attempt(
          file.toString(),
          () -> {
            if (files.putIfAbsent(TableFolder.tableName(file), file) != null) {
              throw HooklineException.error("another file has the same name; rename it");
            }
          });
    }
    return files;
  }

  /** Returns the remaining files, which define rollups. */
  private Map<String, Path> applyTypedTables(
      TableFolder folder, Map<String, Path> files, TypedTableMigrator migrator) {
    Map<String, Path> rollups = new LinkedHashMap<>();
    files.forEach(
        (name, file) -> {
          if (TableFolder.isRollup(file)) {
            rollups.put(name, file);
          } else if (!Files.isRegularFile(file) || file.toFile().length() > 0) {
            // A redirection such as "table draft > NAME.yaml" leaves an empty file if it fails.
            attempt(
                file.toString(),
                () ->
                    migrator.apply(
                        name, Settings.load(file, TypedTableFile.class, Map.of()), file));
          }
        });
    TypedTables.list(client).stream()
        .filter(table -> !files.containsKey(table.name()))
        .forEach(table -> migrator.hide(table, folder));
    return rollups;
  }

  private void applyAggregates(
      List<TypedTable> tables, Map<String, Path> rollups, AggregateMigrator migrator) {
    tables.stream()
        .filter(TypedTable::hasKey)
        .forEach(
            table -> attempt(table.name() + TypedTable.CURRENT, () -> migrator.applyState(table)));
    rollups.forEach(
        (name, file) ->
            attempt(
                file.toString(),
                () ->
                    migrator.applyRollup(
                        name, Settings.load(file, RollupFile.class, Map.of()), file, tables)));
    for (String view : migrator.dropObsolete(tables)) {
      reportError(
          view
              + " does not match its typed table, so it cannot be read until you correct or delete its file");
    }
  }

  private void attempt(String subject, Runnable step) {
    try {
      step.run();
    } catch (SettingException e) {
      // Within braces, YAML ends a value at its first comma or bracket.
      boolean mayBeSplit = e.isMalformed();
      reportError(e.getMessage() + (mayBeSplit ? " (quote a value that has , or [)" : ""));
    } catch (HooklineException e) {
      reportError(subject + ": " + reason(e));
    }
  }

  private void applyDerivedTables(TableFolder folder, DerivedTableMigrator migrator) {
    for (Path file : folder.files("sql")) {
      try {
        migrator.apply(TableFolder.tableName(file), file);
      } catch (IOException | HooklineException e) {
        reportError(file + ": " + reason(e));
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
