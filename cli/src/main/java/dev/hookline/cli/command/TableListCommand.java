package dev.hookline.cli.command;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.config.FolderListing;
import dev.hookline.panels.ResultTable.Column;
import dev.hookline.tables.typed.Model;
import dev.hookline.tables.typed.ModelFiles;
import dev.hookline.tables.typed.Models;
import dev.hookline.tables.typed.TableCoverage;
import dev.hookline.tables.typed.TypedTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline table list}: shows the models, and what no table covers. */
@Command(
    name = "list",
    description =
        "Show the shipped models, and the event types and new fields that no table covers.",
    footer = {"", "The fields of --json: models[], uncovered[], new_fields[]."})
final class TableListCommand extends JsonCommand {

  private static final int MAX_PRINTED_TYPES = 50;

  @Parameters(
      arity = "0..1",
      paramLabel = "SOURCE",
      description =
          "Only this source, such as github or stripe. Default: those with events or tables.")
  private Optional<String> source = Optional.empty();

  @Option(names = "--all", description = "Also show the models of senders that have sent nothing.")
  private boolean all;

  @Override
  public Integer call() throws IOException {
    Installation installation = loadInstallation();
    Optional<String> only = source.map(TableCommand::fullName);
    TableCoverage coverage = new TableCoverage(installation.auditor(), only);
    ModelFiles files = new ModelFiles(installation.tableFolders());
    Set<String> sources = new HashSet<>(only.stream().toList());
    coverage.types().forEach(type -> sources.add(type.source()));
    coverage.tables().forEach(table -> sources.addAll(table.sources()));

    List<JsonNode> models = new ArrayList<>();
    for (Model model : Models.ofTables()) {
      if (all || sources.isEmpty() || sources.contains(model.source())) {
        Optional<String> table = files.fileOf(model).map(FolderListing::name);
        models.add(
            object("model", model.name())
                .put("table", table.orElse(model.table()))
                .put("added", table.isPresent())
                .put("events", coverage.eventsOf(model))
                .put("content", model.about()));
      }
    }
    List<JsonNode> uncovered = new ArrayList<>();
    coverage.types().stream()
        .filter(type -> !type.isCovered())
        .forEach(
            type ->
                uncovered.add(
                    object("source", type.source())
                        .put("type", type.name())
                        .put("events", type.events())));
    List<JsonNode> fields = new ArrayList<>();
    for (TypedTable table : coverage.tables()) {
      coverage
          .newFields(table)
          .forEach(path -> fields.add(object("table", table.name()).put("path", path)));
    }

    Terminal terminal = terminal();
    print(
        terminal,
        models,
        "No model is shipped for this source; 'hookline table draft' drafts a table.",
        "model",
        "table",
        "added",
        "events",
        "content");
    terminal.print(
        "\nEvent types that no table covers ('hookline table add MODEL' or 'table draft SOURCE' makes one):");
    print(
        terminal,
        uncovered.stream().limit(MAX_PRINTED_TYPES).toList(),
        "none",
        "source",
        "type",
        "events");
    if (uncovered.size() > MAX_PRINTED_TYPES) {
      terminal.print(
          "and %d more, which --json lists".formatted(uncovered.size() - MAX_PRINTED_TYPES));
    }
    terminal.print(
        "\nFields without a column that are new in the last %d days, by samples of the payloads:"
            .formatted(TableCoverage.NEW_DAYS));
    print(terminal, fields, "none", "table", "path");
    terminal.result(object("models", models, "uncovered", uncovered, "new_fields", fields));
    return ExitCode.OK;
  }

  private static void print(
      Terminal terminal, List<JsonNode> rows, String ifEmpty, String... columns) {
    TextTable table = new TextTable();
    for (String name : columns) {
      table.add(Column.text(name), rows.stream().map(row -> row.path(name).asText()));
    }
    terminal.printTable(table, ifEmpty);
  }
}
