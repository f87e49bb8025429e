package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliFailure;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.catalog.Catalog;
import dev.hookline.cli.catalog.CatalogCheck;
import dev.hookline.cli.catalog.CatalogDocument;
import dev.hookline.cli.catalog.CatalogTable;
import dev.hookline.cli.deployment.Target;
import dev.hookline.console.panel.KnownNames;
import dev.hookline.contract.settings.SettingException;
import dev.hookline.contract.settings.Settings;
import dev.hookline.schema.AnalystClient;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline catalog apply}. */
@Command(
    name = "apply",
    description = "Print what a catalog changes, and apply it.",
    mixinStandardHelpOptions = true)
public final class CatalogApplyCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private TargetOption target;

  @Parameters(paramLabel = "FILE", description = "Such as conf/catalog.yaml.")
  private Path file;

  @Option(names = "--dry-run", description = "Only print what it would change.")
  private boolean dryRun;

  CatalogApplyCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Terminal terminal = context.terminal(false);
    Catalog catalog = load();
    Target deployment = target.load(context);
    CatalogTable table = new CatalogTable(deployment);
    try (AnalystClient analyst = deployment.panelClient()) {
      CatalogCheck.warnings(catalog, new KnownNames(analyst))
          .forEach(warning -> terminal.note("warning: " + warning));
    }
    CatalogTable.Stored before = table.read(catalog.organisation());
    CatalogDocument document = CatalogDocument.of(catalog);
    List<String> changes = before.document().changesTo(document);
    if (changes.isEmpty()) {
      terminal.say("nothing to change");
      return CliFailure.GOOD;
    }
    changes.forEach(terminal::say);
    if (dryRun) {
      terminal.say("not applied, because of --dry-run");
      return CliFailure.GOOD;
    }
    table.replace(catalog.organisation(), before, document);
    terminal.say("applied; the numbers follow within a minute");
    return CliFailure.GOOD;
  }

  private Catalog load() {
    try {
      return Settings.load(file, Catalog.class, context.environment());
    } catch (SettingException e) {
      throw CliFailure.undecided(e.getMessage(), e);
    }
  }
}
