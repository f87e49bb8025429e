package dev.hookline.cli.installation;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.tables.TableNote;
import dev.hookline.tables.TableNote.Kind;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.typed.Model;
import dev.hookline.tables.typed.ModelFiles;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes the files of new tables, and creates these tables. A container cannot write to the folder
 * of the tables, so its files go beside the connections, or else into a temporary folder.
 */
public final class TableAdder {

  private final Installation installation;
  private final Terminal terminal;
  private final ClickHouseClient client;
  private final List<Path> folders;
  private final Path target;
  private final boolean isKept;
  private final ModelFiles files;

  /**
   * Reads the existing files.
   *
   * @param home the data directory
   * @throws HooklineException without the migration user's password
   */
  public TableAdder(Installation installation, Path home, Terminal terminal) throws IOException {
    this.installation = installation;
    this.terminal = terminal;
    this.client =
        installation
            .migrationClient()
            .orElseThrow(
                () ->
                    HooklineException.error(
                        "creating a table needs clickhouse.migrationPassword (HOOKLINE_MIGRATION_PASSWORD)"));
    Optional<Path> writable =
        Optional.of(installation.tables())
            .filter(TableAdder::canWrite)
            .or(() -> installation.connectedTables().filter(TableAdder::canWrite));
    this.isKept = writable.isPresent();
    this.target = writable.orElse(home.resolve("added-tables"));
    this.folders = new ArrayList<>(installation.tableFolders());
    if (!isKept) {
      folders.addFirst(target);
    }
    this.files = new ModelFiles(folders);
  }

  public ModelFiles files() {
    return files;
  }

  /** Returns the names of all typed tables, with those whose files the user has deleted. */
  public List<String> storedTables() {
    return TypedTables.list(client).stream().map(TypedTable::name).toList();
  }

  /**
   * Writes the files, and applies all files as {@code migrate} does.
   *
   * @param texts by the names of the tables
   * @return false if a file has an error
   */
  public boolean add(Map<String, String> texts) throws IOException {
    for (Map.Entry<String, String> text : texts.entrySet()) {
      ModelFiles.write(target, text.getKey(), text.getValue());
    }
    List<TableNote> notes = new ArrayList<>();
    boolean isApplied =
        UserTableMigrator.withNotes(client, notes::add)
            .apply(folders, installation.clickhouse().cluster().orElse(""));
    installation.wakeWorker();
    notes.stream()
        .filter(note -> texts.keySet().stream().noneMatch(table -> isRoutine(note, table)))
        .map(TableNote::line)
        .forEach(terminal::print);
    if (!isKept && !texts.isEmpty()) {
      terminal.print(
          "%s is read-only here. Add these files to it, or in Helm to the value clickhouse.tables, so that upgrades and recoveries find them:"
              .formatted(installation.tables()));
      texts.forEach(
          (name, text) ->
              terminal.printLine("  %s.yaml: %s".formatted(name, TextNode.valueOf(text))));
    } else if (!texts.isEmpty()) {
      terminal.print("The files of the tables are in " + target);
    }
    return isApplied;
  }

  /** Returns a line that tells what analysts see of a model. */
  public String describe(String table, Model model) {
    return "  %s_own.%s%s: %s"
        .formatted(
            client.database(),
            table,
            model.key().isEmpty() ? "" : " and its " + TypedTable.CURRENT,
            model.about());
  }

  /** A new sender's tables are expected to be empty. */
  private static boolean isRoutine(TableNote note, String added) {
    return (note.kind() == Kind.CREATED || note.kind() == Kind.NO_EVENTS)
        && List.of(added, added + TypedTable.CURRENT).contains(note.table());
  }

  private static boolean canWrite(Path folder) {
    return Stream.iterate(folder.toAbsolutePath(), Objects::nonNull, Path::getParent)
        .filter(Files::exists)
        .limit(1)
        .anyMatch(nearest -> Files.isDirectory(nearest) && Files.isWritable(nearest));
  }
}
