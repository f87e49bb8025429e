package dev.hookline.cli.command;

import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.TableAdder;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.tables.TableFolder;
import dev.hookline.tables.typed.Model;
import dev.hookline.tables.typed.ModelFiles;
import dev.hookline.tables.typed.Models;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline table add}: creates the table of a shipped model. */
@Command(
    name = "add",
    description = "Create the table of a shipped model, and fill it from the stored events.",
    footer = {
      "",
      "It writes a file that names the model, and then applies all files as 'migrate' does."
    })
final class TableAddCommand extends InstallationCommand {

  @Parameters(
      paramLabel = "MODEL",
      description = "Such as github.dependabot_alert. 'hookline table list' shows the models.")
  private String name;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The table's name. Default: the one that 'table list' shows.")
  private Optional<String> table = Optional.empty();

  @Override
  public Integer call() throws IOException {
    Model model =
        Models.named(name).orElseThrow(() -> HooklineException.error(Models.describeUnknown(name)));
    String tableName = table.orElse(model.table());
    if (!tableName.matches(TableFolder.NAME)) {
      throw HooklineException.error(
          "--name must match %s; got '%s'".formatted(TableFolder.NAME, tableName));
    }
    Terminal terminal = context.terminal(false);
    TableAdder adder = new TableAdder(loadInstallation(), context.home(), terminal);
    Optional<Path> named = adder.files().fileNamed(tableName);
    if (named.isPresent() && !ModelFiles.names(named.get(), model)) {
      throw HooklineException.error(
          "%s defines another table; choose a name with --name".formatted(named.get()));
    }
    Optional<Path> existing =
        named.or(() -> adder.files().fileOf(model).filter(_ -> table.isEmpty()));
    existing.ifPresent(file -> terminal.print("%s names %s already".formatted(file, model.name())));
    boolean isApplied =
        adder.add(existing.isPresent() ? Map.of() : Map.of(tableName, ModelFiles.textOf(model)));
    if (isApplied && existing.isEmpty()) {
      terminal.print("Every analyst can now read:");
      terminal.print(adder.describe(tableName, model));
    }
    return isApplied ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }
}
