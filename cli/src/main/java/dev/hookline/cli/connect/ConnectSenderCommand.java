package dev.hookline.cli.connect;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import dev.hookline.cli.CliContext;
import dev.hookline.config.Secret;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.provider.standardwebhooks.StandardWebhooksProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Option;

/** Connects a sender that may issue its secrets itself, such as Stripe. */
class ConnectSenderCommand extends ConnectSecretCommand {

  static final String INSTRUCTIONS =
      """
      Add a webhook at the sender (docs/connect/own-webhooks.md).
        URL      {url}/webhooks/{source}/{org}
        Secret   {secret}
      If the sender issues a secret of its own, store that:
        hookline connect %s --secret
      """;

  private static final String TOKEN_INSTRUCTIONS =
      """
      Add a webhook at the sender (docs/connect/custom-sources.md#tokens).
        URL      {url}/webhooks/{source}/{org}
        Token    {secret}
      Send the token in the header Authorization, or as the password of Basic with any user name.
      If the sender can do neither, add ?token=TOKEN to the URL.
      """;

  private static final String BACKEND_INSTRUCTIONS =
      """
      Write one event on each line of events.ndjson, with any further fields:
        {"id": "order-1", "type": "order.paid", "time": "2026-03-02T09:00:00Z", "cents": 1200}
      Store up to 10,000 events and 25 MiB at a time. An id that is sent again counts once.
        curl --fail-with-body --retry 5 {url}/webhooks/{source}/{org} -H 'Authorization: Bearer {secret}' --data-binary @events.ndjson
      """;

  @Option(
      names = "--secret",
      interactive = true,
      prompt = "The sender's secret: ",
      description =
          "Read a secret that the sender issued from the terminal or from stdin, and add"
              + " it to the stored secrets.")
  private String secret = "";

  ConnectSenderCommand(String source, String instructions) {
    super(source, instructions);
  }

  /** Adds Standard Webhooks and each shipped description. The help only names them. */
  static void addAll(CommandLine connect, CliContext context) {
    Map<String, Help> described = connect.getHelp().subcommands();
    connect.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, help -> help.commandList(described));
    List<String> names = new ArrayList<>();
    for (String source :
        Stream.concat(
                Stream.of(StandardWebhooksProvider.NAME), CustomSources.shipped().keySet().stream())
            .toList()) {
      String name = source.replace(CustomSources.PREFIX, "");
      ConnectSenderCommand command =
          new ConnectSenderCommand(source, INSTRUCTIONS.formatted(name + " {org}"));
      command.context = context;
      CommandLine line = new CommandLine(command);
      line.getCommandSpec()
          .usageMessage()
          .description("Store this sender's events as the source " + source + ".");
      connect.addSubcommand(name, line);
      names.add(name);
    }
    connect
        .getCommandSpec()
        .usageMessage()
        .footer(
            "%nThese senders' events can be queried in SQL, but do not feed the metrics:",
            String.join(", ", names),
            "%nIt is safe to run 'connect' again. See docs/connect/providers.md.");
  }

  /** Returns whether a run without {@code --secret} generates the first secret. */
  boolean generatesSecret() {
    return true;
  }

  private boolean hasSecret() {
    return secret != null && !secret.isBlank();
  }

  @Override
  protected String instructions() {
    if (hasSecret()) {
      return "The webhook must send to {url}/webhooks/{source}/{org}";
    }
    if (source().equals("custom-backend") && descriptions().isEmpty()) {
      return BACKEND_INSTRUCTIONS;
    }
    return usesToken() ? TOKEN_INSTRUCTIONS : super.instructions();
  }

  /** A token is in hex, so that it needs no escaping in a URL. */
  @Override
  Secret newSecret() {
    return usesToken() ? super.newSecret() : newBase64Secret();
  }

  private boolean usesToken() {
    SourceDescription description =
        descriptions().getOrDefault(source(), CustomSources.shipped().get(source()));
    return description != null && description.usesToken();
  }

  /** Each of a sender's webhooks may have a secret of its own. */
  @Override
  List<Secret> secrets(List<Secret> stored) {
    if (hasSecret()) {
      return Stream.concat(stored.stream(), Stream.of(new Secret(secret.strip())))
          .distinct()
          .toList();
    }
    return generatesSecret() ? super.secrets(stored) : stored;
  }
}
