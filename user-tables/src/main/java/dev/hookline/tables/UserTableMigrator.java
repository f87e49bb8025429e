package dev.hookline.tables;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.FolderListing;
import dev.hookline.config.Settings;
import dev.hookline.tables.typed.TypedTableFile;
import dev.hookline.tables.typed.TypedTableMigrator;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes the users' tables match the files of a folder. The typed tables come first, and then each
 * {@link ComputedKind}. An invalid file keeps its old table, stops no other file, and is recorded
 * in {@link RefusedFiles}.
 */
public final class UserTableMigrator {

  private final ClickHouseClient client;
  private final Consumer<TableNote> report;

  /**
   * Takes the migration user's client, whose timeout also limits each wait for a refresh.
   *
   * @param report gets a line for each table that has changed, and for each error
   */
  public UserTableMigrator(ClickHouseClient client, Consumer<String> report) {
    this(note -> report.accept(note.line()), client);
  }

  private UserTableMigrator(Consumer<TableNote> report, ClickHouseClient client) {
    this.client = client;
    this.report = report;
  }

  /** Returns a migrator for a caller that tells the lines of the report apart. */
  public static UserTableMigrator withNotes(ClickHouseClient client, Consumer<TableNote> report) {
    return new UserTableMigrator(report, client);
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

    List<Path> paths = absolute(directories);
    TableMigration migration =
        new TableMigration(
            client, cluster, report, Optional.empty(), /* isSchemaOutdated= */ false);
    migration.attempt(paths.getLast(), () -> applyFiles(migration, paths));
    try {
      // The demo has a folder of its own, so the refusals of other folders stay unless they moved.
      RefusedFiles.update(
          client,
          file ->
              paths.stream()
                  .anyMatch(
                      one -> file.startsWith(one) || Files.exists(one.resolve(file.getFileName()))),
          migration.refused());
    } catch (HooklineException e) {
      migration.reportError(
          "the outcome could not be recorded for 'hookline status': " + TableMigration.reason(e));
    }
    return !migration.hasFailed();
  }

  /**
   * Reports and returns what {@link #apply} would, and changes nothing.
   *
   * @param isSchemaOutdated whether the real run would first change Hookline's own tables or views
   */
  public boolean dryRun(List<Path> directories, String cluster, boolean isSchemaOutdated) {
    List<Path> paths = absolute(directories);
    TableMigration migration =
        new TableMigration(
            client, cluster, report, Optional.of(new PlannedTables()), isSchemaOutdated);
    migration.attempt(paths.getLast(), () -> applyFiles(migration, paths));
    return !migration.hasFailed();
  }

  private static List<Path> absolute(List<Path> directories) {
    return directories.stream().map(one -> one.toAbsolutePath().normalize()).toList();
  }

  private void applyFiles(TableMigration migration, List<Path> paths) throws IOException {
    TypedTableMigrator typed = new TypedTableMigrator(migration);
    typed.upgrade();
    TableFolder folder = new TableFolder(paths, new FolderListing(List.of()));
    if (folder.exists()) {
      folder = TableFolder.read(paths);
      for (Path file : folder.listing().others(TableFolder.EXTENSIONS)) {
        migration.reportWarning(
            file + " is not read, because it does not end in .yaml, .yml or .sql");
      }
      for (ComputedKind kind : UserTables.KINDS.reversed()) {
        kind.dropDeleted(migration, folder);
      }
      applyTypedTables(migration, folder, typed);
    }
    for (ComputedKind kind : UserTables.KINDS) {
      kind.migrate(migration, folder);
    }
  }

  private void applyTypedTables(
      TableMigration migration, TableFolder folder, TypedTableMigrator migrator) {
    migration.forEachFile(
        folder,
        TypedTableFile.class,
        (name, file) -> {
          if (FolderListing.isBlank(file)) {
            reportEmpty(migration, name, file);
          } else {
            migrator.apply(name, Settings.load(file, TypedTableFile.class, Map.of()), file);
          }
        });
    TypedTables.list(migration.client()).stream()
        .filter(table -> !folder.yamlFiles().containsKey(table.name()))
        .forEach(table -> migrator.hide(table, folder));
  }

  /** A redirection such as "table draft > NAME.yaml" leaves an empty file if it fails. */
  private static void reportEmpty(TableMigration migration, String name, Path file) {
    ClickHouseClient client = migration.client();
    if (TypedTables.list(client).stream().anyMatch(table -> table.name().equals(name))
        || new UserTables(client)
            .computed().stream().anyMatch(table -> table.name().equals(name))) {
      throw HooklineException.error("it is empty, but its table exists");
    }
    migration.reportWarning(file + " is empty, so it defines no table");
  }
}
