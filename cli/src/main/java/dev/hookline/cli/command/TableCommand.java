package dev.hookline.cli.command;

import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.tables.typed.DraftScope;
import dev.hookline.tables.typed.TypedTableDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code hookline table}: drafts the definition of a typed table from a source's stored payloads.
 */
@Command(
    name = "table",
    description = "Draft the YAML definition of a typed table.",
    subcommands = TableCommand.Draft.class,
    mixinStandardHelpOptions = true)
public final class TableCommand {

  @Command(
      name = "draft",
      description =
          "Print a table definition inferred from the latest 1,000 payloads of one object.",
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
        names = "--object",
        paramLabel = "NAME",
        description = "The object, such as invoice or orders. A draft lists the other objects.")
    private Optional<String> object = Optional.empty();

    @Option(
        names = "--type",
        paramLabel = "TYPE",
        description = "Only this event type, instead of all types of an object. Can be repeated.")
    private List<String> types = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
      if (object.isPresent() && !types.isEmpty()) {
        throw HooklineException.error("--object and --type both select the events; remove one");
      }
      boolean isFullName = CustomSources.isCustom(source) || Providers.find(source).isPresent();
      String fullName = isFullName ? source : CustomSources.PREFIX + source;
      ClickHouseClient auditor = loadInstallation().auditor();
      Supplier<DraftScope> scope =
          () ->
              types.isEmpty()
                  ? DraftScope.ofObject(auditor, fullName, object)
                  : DraftScope.ofTypes(fullName, types);
      // Wait up to 15 s for the first event, because one that was just sent may not be stored yet.
      Sleeper.SYSTEM.pollUntil(
          System.nanoTime() + Duration.ofSeconds(15).toNanos(),
          Duration.ofMillis(500),
          () -> scope.get().hasEvents(auditor));
      context.terminal(false).print(TypedTableDraft.of(auditor, scope.get()));
      return ExitCode.OK;
    }
  }
}
