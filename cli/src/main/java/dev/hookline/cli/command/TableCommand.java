package dev.hookline.cli.command;

import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.ConnectionStore;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.secrets.ConnectedSecrets;
import dev.hookline.tables.typed.DraftScope;
import dev.hookline.tables.typed.Model;
import dev.hookline.tables.typed.Models;
import dev.hookline.tables.typed.TypedTableDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline table}: lists, adds and drafts typed tables. */
@Command(
    name = "table",
    description = "List, add or draft typed tables.",
    subcommands = {TableListCommand.class, TableAddCommand.class, TableCommand.Draft.class},
    mixinStandardHelpOptions = true)
public final class TableCommand {

  /** Returns {@code custom-stripe} for {@code stripe}. */
  static String fullName(String source) {
    boolean isFullName = CustomSources.isCustom(source) || Providers.find(source).isPresent();
    return isFullName ? source : CustomSources.PREFIX + source;
  }

  @Command(
      name = "draft",
      description = "Print a table definition inferred from 1,000 recent payloads of one object.",
      footer = {
        "",
        "Save the output as conf/tables/NAME.yaml, and run 'hookline migrate' to create"
            + " the table. See docs/read/typed-tables.md."
      })
  static final class Draft extends InstallationCommand {
    @Parameters(
        paramLabel = "SOURCE",
        description =
            "The source, such as stripe, custom-billing or github; or a model, such as stripe.invoice, to print it in full.")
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
      if (source.contains(".")) {
        Model model =
            Models.named(source)
                .orElseThrow(() -> HooklineException.error(Models.describeUnknown(source)));
        context.terminal(false).print(TypedTableDraft.of(model));
        return ExitCode.OK;
      }
      String fullName = fullName(source);
      Installation installation = loadInstallation();
      ClickHouseClient auditor = installation.auditor();
      Supplier<DraftScope> select =
          () ->
              types.isEmpty()
                  ? DraftScope.ofObject(auditor, fullName, object)
                  : DraftScope.ofTypes(auditor, fullName, types);
      AtomicReference<DraftScope> selected = new AtomicReference<>();
      // Wait up to 15 s for the first event, because one that was just sent may not be stored yet.
      Sleeper.SYSTEM.pollUntil(
          System.nanoTime() + Duration.ofSeconds(15).toNanos(),
          Duration.ofMillis(500),
          () -> selected.updateAndGet(_ -> select.get()).hasEvents(auditor));
      DraftScope scope = Objects.requireNonNull(selected.get());
      List<SourceDescription> descriptions =
          CustomSources.isCustom(fullName)
              ? scope.organisations(auditor).stream()
                  .flatMap(org -> description(installation, org, fullName).stream())
                  .toList()
              : List.of();
      context.terminal(false).print(TypedTableDraft.of(auditor, scope, descriptions));
      return ExitCode.OK;
    }

    /** Returns an organisation's description of a source, as far as this machine has it. */
    private Optional<SourceDescription> description(
        Installation installation, String org, String name) {
      Optional<SourceDescription> written;
      try {
        written =
            Optional.ofNullable(
                installation.organisation(org, context.environment()).sources().get(name));
      } catch (HooklineException e) { // the gateway's file may be on another machine
        written =
            installation
                .connectionStore()
                .flatMap(
                    path ->
                        ConnectedSecrets.description(
                            new ConnectionStore(path), new ConnectionStore.Key(org, name)));
      }
      return written
          .map(description -> CustomSources.resolve(name, description))
          .or(() -> Optional.ofNullable(CustomSources.shipped().get(name)));
    }
  }
}
