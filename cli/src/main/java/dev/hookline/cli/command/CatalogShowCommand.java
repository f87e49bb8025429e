package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliFailure;
import dev.hookline.cli.catalog.CatalogTable;
import dev.hookline.cli.deployment.Target;
import dev.hookline.console.panel.KnownNames;
import dev.hookline.schema.AnalystClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline catalog show}. */
@Command(
    name = "show",
    description = "Print the applied catalog as a file that can be applied again.",
    mixinStandardHelpOptions = true)
public final class CatalogShowCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private TargetOption target;

  @Option(names = "--org", description = "The organisation. Optional if there is only one.")
  private String org;

  CatalogShowCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Target deployment = target.load(context);
    String organisation;
    try (AnalystClient analyst = deployment.panelClient()) {
      KnownNames names = new KnownNames(analyst);
      organisation =
          org == null
              ? names.onlyOrganisation()
              : KnownNames.check("--org", org, names.organisations());
    }
    CatalogTable.Stored stored = new CatalogTable(deployment).read(organisation);
    if (stored.version() == 0) {
      context.terminal(false).note("no catalog was applied; the defaults of docs/catalog.md apply");
    }
    context.terminal(false).say(stored.document().yaml(organisation).stripTrailing());
    return CliFailure.GOOD;
  }
}
