package dev.hookline.tables;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.tables.derived.DerivedTable;
import dev.hookline.tables.derived.DerivedTableMigrator;
import dev.hookline.tables.typed.TypedTableFile;
import dev.hookline.tables.typed.TypedTableMigrator;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes the users' tables match the files of a folder. The typed tables come first, because derived
 * tables may read them. An invalid file keeps its old table, and stops no other file.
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
    try {
      typed.upgrade();
      if (Files.isDirectory(path)) {
        TableFolder folder = TableFolder.read(path);
        derived.dropObsolete(folder);
        applyTypedTables(folder, typed);
        applyDerivedTables(folder, derived);
      }
    } catch (IOException | HooklineException e) {
      reportError(path + ": " + reason(e));
    }
    return !hasFailed;
  }

  private void applyTypedTables(TableFolder folder, TypedTableMigrator migrator) {
    Set<String> names = new HashSet<>();
    for (Path file : folder.files("ya?ml")) {
      try {
        String name = TableFolder.tableName(file);
        if (!names.add(name)) {
          throw HooklineException.error("another file has the same name; rename it");
        }
        // A redirection such as "table draft > NAME.yaml" leaves an empty file if it fails.
        if (!Files.isRegularFile(file) || file.toFile().length() > 0) {
          migrator.apply(name, Settings.load(file, TypedTableFile.class, Map.of()), file);
        }
      } catch (SettingException e) {
        // Within braces, YAML ends a value at its first comma or bracket.
        boolean mayBeSplit = e.isMalformed();
        reportError(e.getMessage() + (mayBeSplit ? " (quote a value that has , or [)" : ""));
      } catch (HooklineException e) {
        reportError(file + ": " + reason(e));
      }
    }
    TypedTables.list(client).stream()
        .filter(table -> !names.contains(table.name()))
        .forEach(table -> migrator.hide(table, folder));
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
