package dev.hookline.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import dev.hookline.cli.CliContext;
import dev.hookline.config.Secret;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.provider.standardwebhooks.StandardWebhooksProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Option;

/**
 * A {@code connect} subcommand with the {@code --secret} option, for senders such as Stripe that
 * issue the webhook secret themselves.
 */
class ConnectSenderCommand extends ConnectSecretCommand {

  static final String INSTRUCTIONS =
      """
      Add a webhook at the sender (docs/connect/providers.md).
        URL      {url}/webhooks/{source}/{org}
        Secret   {secret}
      If the sender issues a secret of its own, store that:
        hookline connect %s --secret
      """;

  private static final String TOKEN_INSTRUCTIONS =
      """
      Add a webhook at the sender (docs/reference/sources.md#tokens).
        URL      {url}/webhooks/{source}/{org}
        Token    {secret}
      Send the token in the header Authorization, or as the password of Basic with any user name.
      If the sender can do neither, add ?token=TOKEN to the URL.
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

  /**
   * Adds a {@code connect} subcommand for Standard Webhooks and for each shipped custom source,
   * such as Stripe. The help mentions these subcommands only in its footer.
   */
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

  /**
   * Returns whether the command generates a secret if none is stored and {@code --secret} is not
   * given.
   */
  boolean generatesSecret() {
    return true;
  }

  private boolean hasSecret() {
    return secret != null && !secret.isBlank();
  }

  @Override
  protected String instructions() {
    Optional<String> shipped = shippedInstructions().filter(any -> usesToken() && isShipped());
    if (shipped.isPresent()) {
      return shipped.get();
    }
    if (hasSecret()) {
      return "The webhook must send to {url}/webhooks/{source}/{org}";
    }
    return usesToken() ? TOKEN_INSTRUCTIONS : super.instructions();
  }

  private boolean isShipped() {
    return described.values().stream()
        .allMatch(CustomSources.shipped().get(source())::identifiesLike);
  }

  /**
   * Returns the setup instructions from the class path resource that is named after the source, or
   * empty if there is none. Only sources with an unusual setup, such as analytics SDKs, have one.
   */
  private Optional<String> shippedInstructions() {
    try (InputStream in = ConnectSenderCommand.class.getResourceAsStream(source() + ".txt")) {
      return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Generates a hex secret for a source that uses a token, so that it needs no escaping in a URL,
   * and a Base64 secret otherwise.
   */
  @Override
  Secret newSecret() {
    return usesToken() ? super.newSecret() : newBase64Secret();
  }

  private boolean usesToken() {
    SourceDescription description =
        described.getOrDefault(source(), CustomSources.shipped().get(source()));
    return description != null && description.usesToken();
  }

  /**
   * Adds the value of {@code --secret} to the stored secrets instead of replacing them, because
   * each of a sender's webhooks may have its own secret.
   */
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
