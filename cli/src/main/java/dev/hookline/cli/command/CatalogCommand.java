package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.catalog.Catalog;
import dev.hookline.cli.catalog.CatalogCheck;
import dev.hookline.cli.catalog.CatalogDocument;
import dev.hookline.cli.catalog.CatalogTable;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Settings;
import dev.hookline.console.panel.KnownNames;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline catalog}. */
@Command(
    name = "catalog",
    description = "Define deployments, incidents, services, people and teams.",
    footer = {"", "conf/catalog.yaml is an example, docs/guides/catalog.md describes it."},
    mixinStandardHelpOptions = true)
public final class CatalogCommand {

  private final CliContext context;

  CatalogCommand(CliContext context) {
    this.context = context;
  }

  @Command(
      description = "Print what a catalog changes, and apply it.",
      mixinStandardHelpOptions = true)
  void apply(
      @Parameters(paramLabel = "FILE", description = "Such as conf/catalog.yaml.") Path file,
      @Option(names = "--dry-run", description = "Only print what it would change.") boolean dryRun,
      @Mixin InstallationOption installationOption) {
    Terminal terminal = context.terminal(false);
    Catalog catalog = Settings.load(file, Catalog.class, context.environment());
    Installation installation = installationOption.load(context);
    CatalogTable table = new CatalogTable(installation);
    ClickHouseClient analyst = installation.analyst();
    CatalogCheck.warnings(catalog, new KnownNames(analyst))
        .forEach(warning -> terminal.log("warning: " + warning));

    CatalogTable.Stored before = table.read(catalog.organisation());
    CatalogDocument document = CatalogDocument.of(catalog);
    List<String> changes = before.document().changesTo(document);
    if (changes.isEmpty()) {
      terminal.print("nothing to change");
      return;
    }
    changes.forEach(terminal::print);
    if (dryRun) {
      terminal.print("not applied, because of --dry-run");
      return;
    }
    table.replace(catalog.organisation(), before, document);
    terminal.print("applied; the metrics are updated within a minute");
  }
}
