package dev.hookline.cli.connect;

import static dev.hookline.clients.JsonObjects.object;

import dev.hookline.cli.command.InstallationCommand;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Durations;
import dev.hookline.config.Secret;
import dev.hookline.config.Settings;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.tables.typed.ModelFiles;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline connect github}: creates a GitHub App, or the secret of a webhook. */
@Command(
    name = "github",
    description = "Create a GitHub App that sends the webhooks.",
    footer = {
      "",
      "The exit code is 1 if the setup is not finished yet. Run the command again to continue."
    })
public class ConnectGitHubCommand extends InstallationCommand {

  private static final String WEBHOOK_INSTRUCTIONS =
      """
      In your organisation or repository at GitHub, open Settings > Webhooks > Add webhook.
        Payload URL    %s/webhooks/github/%s
        Content type   application/json
        Secret         %s
        Events         Send me everything, or those in docs/connect/github.md#a-webhook-without-an-app
      'hookline status --all' shows when the secret last matched.
      """;

  @Parameters(paramLabel = "OWNER", description = "The organisation or account at GitHub.")
  private String owner;

  @Option(
      names = "--url",
      converter = PublicUrlConverter.class,
      description = "The gateway's public address, such as https://hooks.example.com.")
  private Optional<String> url = Optional.empty();

  @Option(
      names = "--org",
      description = "The organisation's name in Hookline. Default: OWNER in lower case.")
  private Optional<String> org = Optional.empty();

  @Option(
      names = "--webhook",
      description = "Create no App, and print the URL and the secret for a webhook that you add.")
  private boolean webhook;

  @Option(names = "--personal", description = "OWNER is a personal account.")
  private boolean personal;

  @Option(
      names = "--server",
      converter = PublicUrlConverter.class,
      description = "The URL of a GitHub Enterprise Server, such as https://github.example.com.")
  private Optional<String> server = Optional.empty();

  @Option(
      names = "--port",
      description =
          "The port on 127.0.0.1 of the setup page that you open in a browser. Default: any"
              + " free port.")
  private int port;

  @Option(
      names = "--code",
      description =
          "Continue the setup with the code that GitHub returned when it created the App.")
  private Optional<String> code = Optional.empty();

  @Option(
      names = "--wait",
      defaultValue = "10min",
      description = "The timeout of each step. Default: ${DEFAULT-VALUE}.")
  private String wait;

  @Mixin private DefaultTables tables = new DefaultTables();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Duration timeout = validateOptions();
    ConnectionStore.Key key =
        new ConnectionStore.Key(org.orElse(owner.toLowerCase(Locale.ROOT)), GitHubProvider.NAME);
    try (ConnectSession connection = ConnectSession.open(context, installationOption, key)) {
      int exitCode = connect(connection, timeout);
      tables.add(connection, context.home(), ModelFiles::textOf);
      return exitCode;
    }
  }

  private Duration validateOptions() {
    if (!owner.matches("[\\w-]{1,64}")) {
      throw HooklineException.error(
          "OWNER must be a login, such as my-company in github.com/my-company; got '"
              + owner
              + "'");
    }
    if (code.isPresent() && !code.get().matches(ManifestServer.CODE)) {
      throw HooklineException.error("--code must be the value after 'code=' in the address");
    }
    if (webhook && (code.isPresent() || server.isPresent())) {
      throw HooklineException.error(
          "--code and --server are for an App; remove them, or --webhook");
    }
    try {
      return Durations.parse(wait);
    } catch (IllegalArgumentException e) {
      throw HooklineException.error("--wait must be such as 30s or 10min; got '" + wait + "'", e);
    }
  }

  private int connect(ConnectSession connection, Duration timeout)
      throws IOException, InterruptedException {
    Optional<ApiConfig.GitHub> stored =
        connection.store().read(connection.key(), "api", ApiConfig.GitHub.class);
    ApiConfig.GitHub given =
        Settings.load(context.conf("apis.yaml"), ApiConfig.class, context.environment()).github();
    URI api = server.map(AppManifest::apiOf).orElse(stored.orElse(given).url());
    stored.ifPresent(github -> requireSameOwner(connection, github, api));
    if (webhook) {
      return connectWebhook(connection);
    }
    boolean hasApp = stored.flatMap(ApiConfig.GitHub::appId).isPresent();
    var token = given.token().or(() -> stored.flatMap(ApiConfig.GitHub::token));
    if (!hasApp && url.isEmpty() && token.isPresent()) {
      OptionalInt exitCode = connectWithToken(connection, api, owner, token.get(), timeout);
      if (exitCode.isPresent()) {
        return exitCode.getAsInt();
      }
    }
    Optional<String> address = url.or(connection::knownUrl);
    if (address.isEmpty()) {
      missingAddressAdvice()
          .formatted(connection.installation().gateway())
          .lines()
          .forEach(connection.terminal()::print);
      return ExitCode.CHECK_FAILED;
    }
    AppSetup setup = new AppSetup(connection, api, owner, address.get(), context.environment());
    if (!hasApp && code.isPresent()) {
      setup.exchange(code.get());
    } else if (!hasApp) {
      setup.create(personal, port, timeout);
    }
    return setup.finish(timeout, workerNote());
  }

  private int connectWebhook(ConnectSession connection) throws InterruptedException {
    List<Secret> secrets =
        connection.secrets().isEmpty()
            ? List.of(ConnectionStore.newSecret())
            : connection.secrets();
    Optional<String> address = url.or(connection::knownUrl);
    connection.save(secrets, address, object());
    connection.activate();
    String gateway = connection.installation().gateway().toString();
    WEBHOOK_INSTRUCTIONS
        .formatted(address.orElse(gateway), connection.key().org(), secrets.getFirst().reveal())
        .lines()
        .forEach(connection.terminal()::print);
    if (address.isEmpty()) {
      connection
          .terminal()
          .print(
              "GitHub needs a public HTTPS proxy for %s. Name it with --url.".formatted(gateway));
    }
    return ExitCode.OK;
  }

  /**
   * Lets a subclass connect GitHub with an API token instead of a GitHub App. It is called only if
   * a token is known, no App exists yet, and {@code --url} is not given. Returns the exit code, or
   * empty (the default) to set up an App after all.
   */
  protected OptionalInt connectWithToken(
      ConnectSession connection, URI api, String owner, Secret token, Duration timeout)
      throws InterruptedException {
    return OptionalInt.empty();
  }

  /**
   * Returns the advice that is printed if the gateway has no public URL. It is a format string
   * whose {@code %s} stands for the gateway's address.
   */
  protected String missingAddressAdvice() {
    return """
        The gateway listens at %s. GitHub is not connected yet.
        Give the gateway a public HTTPS address, with a proxy or a tunnel. Then run this command again with
          --url https://THAT-ADDRESS
        To add a webhook by hand instead of an App, run it with --webhook.
        """;
  }

  /** Returns a sentence that tells the user what the worker will use the App for. */
  protected String workerNote() {
    return "The worker requests missed deliveries.";
  }

  /**
   * Fails if the Hookline organisation is already connected to a different GitHub owner or server.
   * Overwriting the connection would lose the App's private key and mix the events of two owners.
   */
  private void requireSameOwner(ConnectSession connection, ApiConfig.GitHub stored, URI api) {
    if (!stored.url().equals(api) || !stored.owner().orElse(owner).equalsIgnoreCase(owner)) {
      throw HooklineException.error(
          "%s is connected to %s at %s; choose another name with --org"
              .formatted(connection.key().org(), stored.owner().orElse(owner), stored.url()));
    }
  }
}
