package dev.hookline.cli.command;

import dev.hookline.clients.ExitCode;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.tables.typed.TypedTableDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline table}. */
@Command(
    name = "table",
    description = "Draft the YAML definition of a typed table.",
    subcommands = TableCommand.Draft.class,
    mixinStandardHelpOptions = true)
public final class TableCommand {

  @Command(
      name = "draft",
      description = "Print a table definition inferred from the latest 1,000 payloads.",
      footer = {
        "",
        "Save the output as conf/tables/NAME.yaml, and run 'hookline migrate' to create"
            + " the table. See docs/read/typed-tables.md."
      })
  static final class Draft extends InstallationCommand {
    @Parameters(
        paramLabel = "SOURCE",
        description = "The source, such as stripe, custom-billing or github.")
    private String source;

    @Option(
        names = "--type",
        paramLabel = "TYPE",
        description = "Only this event type. Can be repeated.")
    private List<String> types = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
      boolean isFullName = CustomSources.isCustom(source) || Providers.find(source).isPresent();
      String fullName = isFullName ? source : CustomSources.PREFIX + source;
      ClickHouseClient auditor = loadInstallation().auditor();
      // An event that was sent a moment ago is still on its way.
      Sql anyEvent =
          Sql.of("SELECT org FROM normalized_events WHERE source = {source:String} LIMIT 1")
              .bind("source", fullName);
      Sleeper.SYSTEM.pollUntil(
          System.nanoTime() + Duration.ofSeconds(15).toNanos(),
          Duration.ofMillis(500),
          () -> !auditor.strings(anyEvent).isEmpty());
      context.terminal(false).print(TypedTableDraft.of(auditor, fullName, types));
      return ExitCode.OK;
    }
  }
}
