package dev.hookline.cli.connect;

import static dev.hookline.clients.JsonObjects.object;

import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.TableAdder;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.ConnectionStore;
import dev.hookline.tables.typed.Model;
import dev.hookline.tables.typed.ModelFiles;
import dev.hookline.tables.typed.Models;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * Adds a sender's default tables when it is first connected. Tables serve all organisations, so the
 * first connection of a source decides, and a table that the user deletes stays deleted.
 */
public final class DefaultTables {

  private static final String SECTION = "tables";

  /** The section of a connection that says when its tables were added or declined. */
  public record Offered(Instant offeredAt) {}

  @Option(
      names = "--no-tables",
      description = "Add no typed tables for this sender's main objects.")
  private boolean isDeclined;

  /**
   * Does nothing until the source has a connection. It throws no error of ClickHouse, because the
   * connection works without the tables.
   *
   * @param text returns the text of a model's file
   */
  void add(ConnectSession connection, Path home, Function<Model, String> text) throws IOException {
    ConnectionStore store = connection.store();
    String source = connection.key().source();
    List<Model> models =
        Models.ofTables().stream()
            .filter(model -> model.isDefault() && model.source().equals(source))
            .toList();
    boolean wasOffered =
        Stream.concat(
                Stream.of(store),
                connection.installation().connectionStore().map(ConnectionStore::new).stream())
            .anyMatch(one -> hasOffered(one, source));
    if (models.isEmpty() || wasOffered || !store.keys().contains(connection.key())) {
      return;
    }
    Terminal terminal = connection.terminal();
    try {
      if (!isDeclined) {
        addNew(new TableAdder(connection.installation(), home, terminal), models, text, terminal);
      }
      store.update(
          connection.key(),
          object(SECTION, object("offeredAt", Instant.now().toString())),
          Set.of());
    } catch (HooklineException e) {
      terminal.log(
          "warning: no tables were added: %s. Correct that, and run this command again."
              .formatted(e.getMessage()));
    }
  }

  /**
   * Adds a column to the file that names a model, unless there is no such file or it has that
   * column. If it cannot, it prints the line to add.
   *
   * @param settings the column's settings in YAML
   */
  public void addColumn(
      ConnectSession connection, Path home, Model model, String name, String settings)
      throws IOException {
    if (isDeclined) {
      return;
    }
    Terminal terminal = connection.terminal();
    try {
      TableAdder adder = new TableAdder(connection.installation(), home, terminal);
      Optional<Path> file =
          adder.files().fileOf(model).filter(found -> !ModelFiles.hasColumn(found, name));
      if (file.isPresent()) {
        boolean isAdded = ModelFiles.addColumn(file.get(), name, settings);
        terminal.print(
            (isAdded
                    ? "Added to the columns in %s:"
                    : "Add this under 'columns:' in %s, and run 'hookline migrate':")
                .formatted(file.get()));
        terminal.printLine("  " + name + ": " + settings);
        if (isAdded) {
          adder.add(Map.of());
        }
      }
    } catch (HooklineException e) {
      terminal.log(
          "warning: the column %s was not applied: %s. Correct that, and run this command and 'hookline migrate'."
              .formatted(name, e.getMessage()));
    }
  }

  private static boolean hasOffered(ConnectionStore store, String source) {
    return store.keys().stream()
        .anyMatch(
            key ->
                key.source().equals(source) && store.read(key, SECTION, Offered.class).isPresent());
  }

  private static void addNew(
      TableAdder adder, List<Model> models, Function<Model, String> text, Terminal terminal)
      throws IOException {
    ModelFiles files = adder.files();
    List<String> stored = adder.storedTables();
    Map<String, String> texts = new LinkedHashMap<>();
    List<Model> added =
        models.stream()
            .filter(
                model -> files.fileOf(model).isEmpty() && files.fileNamed(model.table()).isEmpty())
            .filter(model -> !stored.contains(model.table()))
            .toList();
    added.forEach(model -> texts.put(model.table(), text.apply(model)));
    if (!added.isEmpty()) {
      terminal.print(
          "Every analyst can read these tables. They have no people, addresses or descriptions:");
      added.forEach(model -> terminal.print(adder.describe(model.table(), model)));
    }
    adder.add(texts);
  }
}
