package dev.hookline.cli.connect;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.InstallationCommand;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.provider.gitea.GiteaServerFile;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.WebhookSecret;
import dev.hookline.tables.typed.ModelFiles;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The base class of the {@code connect} subcommands for sources that need only a shared secret. It
 * stores the secret, and prints the instructions for configuring the sender.
 */
public abstract class ConnectSecretCommand extends InstallationCommand {

  private final String source;
  private final String instructions;

  /** The description that applies to the source after this run, by the source's name, if any. */
  Map<String, SourceDescription> described = Map.of();

  @Parameters(
      index = "0",
      paramLabel = "ORG",
      description = "The organisation in Hookline, such as my-company.")
  private String org;

  @Mixin private DefaultTables tables = new DefaultTables();

  @Option(
      names = "--url",
      converter = PublicUrlConverter.class,
      description = "The gateway's public address. Default: the address given in an earlier run.")
  private Optional<String> url = Optional.empty();

  /**
   * Creates the subcommand for a source. The instructions may contain the placeholders {@code
   * {url}}, {@code {source}}, {@code {org}} and {@code {secret}}.
   */
  protected ConnectSecretCommand(String source, String instructions) {
    this.source = source;
    this.instructions = instructions;
  }

  /**
   * Returns the webhook secrets to store: the existing ones, because the sender may already use
   * them, or a newly generated one if there are none.
   */
  List<Secret> secrets(List<Secret> stored) {
    return stored.isEmpty() ? List.of(newSecret()) : stored;
  }

  String source() {
    return source;
  }

  /**
   * Returns a map from the source's name to its description if this command connects a custom
   * source from the user's YAML file, and an empty map otherwise.
   */
  Map<String, SourceDescription> descriptions() {
    return Map.of();
  }

  /**
   * Returns the instructions for configuring the sender, with their placeholders not yet replaced.
   */
  protected String instructions() {
    return instructions;
  }

  Secret newSecret() {
    return ConnectionStore.newSecret();
  }

  /**
   * Generates a secret in the {@code whsec_} format of Standard Webhooks. Senders with another
   * signature scheme can use it as a plain string.
   */
  static Secret newBase64Secret() {
    byte[] key = HexFormat.of().parseHex(ConnectionStore.newSecret().reveal());
    return new Secret("whsec_" + Base64.getEncoder().encodeToString(key));
  }

  /**
   * Fails if this run would make the gateway store a field that it keeps out now, or count a retry
   * twice.
   */
  void requireSafeChange(ConnectSession connection) {
    connection.requireHiddenPaths(HiddenPaths.of(connection.store(), connection.key()), List.of());
  }

  /** Returns the sections to store in the connection file in addition to {@code webhook}. */
  protected ObjectNode sections(ConnectSession connection) {
    return object();
  }

  /** Lets a subclass add the columns whose paths depend on the sender's site. */
  protected void extendTables(ConnectSession connection, DefaultTables tables) throws IOException {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    // Validate the description and the secrets before storing them, because invalid ones would
    // prevent the gateway from reloading its settings and from starting.
    described = new OrganisationConfig(Map.of(), descriptions(), Optional.empty()).sources();
    ConnectionStore.Key key = new ConnectionStore.Key(org, source());
    try (ConnectSession connection = ConnectSession.open(context, installationOption, key)) {
      requireSafeChange(connection);
      if (described.isEmpty()) {
        connection
            .currentDescription(context.environment())
            .ifPresent(current -> described = Map.of(key.source(), current));
      }
      Optional<String> address = url.or(connection::knownUrl);
      List<Secret> secrets = secrets(connection.secrets());
      if (!secrets.isEmpty()) {
        var unused =
            new OrganisationConfig(
                Map.of(key.source(), WebhookSecret.listOf(secrets.toArray(Secret[]::new))),
                described,
                Optional.empty());
        // Only a new connection takes over the URL of another, because a URL changes what the
        // worker does.
        connection.save(
            secrets, connection.secrets().isEmpty() ? address : url, sections(connection));
        connection.activate();
      }
      Terminal terminal = connection.terminal();
      String gateway = connection.installation().gateway().toString();
      instructions()
          .replace("{url}", address.orElse(gateway))
          .replace("{source}", key.source())
          .replace("{org}", org)
          .replace("{secret}", secrets.isEmpty() ? "" : secrets.get(0).reveal())
          .lines()
          .forEach(terminal::print);
      if (address.isEmpty()) {
        terminal.print(
            "A sender on another machine needs an HTTPS proxy for %s. Name it with --url."
                .formatted(gateway));
      }
      if (secrets.isEmpty()) {
        terminal.print("Not connected yet: the secret is missing.");
        return ExitCode.CHECK_FAILED;
      }
      terminal.print(
          "Secrets stored: %s. 'hookline status --all' shows when each last matched."
              .formatted(secrets.size()));
      tables.add(connection, context.home(), ModelFiles::textOf);
      extendTables(connection, tables);
      return ExitCode.OK;
    }
  }

  /**
   * {@code hookline connect gitlab}: stores a webhook secret and, if configured, an API token for
   * the worker.
   */
  @Command(
      name = "gitlab",
      description = "Generate the token of a GitLab webhook.",
      footer = "%nIf HOOKLINE_GITLAB_TOKEN is set, the worker also recovers missed deliveries.")
  public static class GitLab extends ConnectSecretCommand {
    protected GitLab() {
      super(
          "gitlab",
          """
          In your GitLab group or project, open Settings > Webhooks > Add new webhook.
            URL      {url}/webhooks/gitlab/{org}
            Token    {secret}
                     as the signing token, or else as the secret token
            Trigger  push (all branches), tag push, comments, issues, confidential issues,
                     merge request, job, pipeline, deployment and releases events
          """);
    }

    @Override
    protected ObjectNode sections(ConnectSession connection) {
      ObjectNode sections = new GitLabAccess(context, connection).sections();
      connection.terminal().print(workerNote(/* hasToken= */ !sections.isEmpty()));
      return sections;
    }

    /**
     * Returns a sentence that tells the user what the worker does with an API token, or how to
     * provide one.
     */
    protected String workerNote(boolean hasToken) {
      return hasToken
          ? "With a public address, the worker recovers missed deliveries."
          : "For missed deliveries, set HOOKLINE_GITLAB_TOKEN (scope read_api) and run this again.";
    }

    /**
     * Generates a secret in a format that GitLab accepts both as a signing token and as a secret
     * token.
     */
    @Override
    Secret newSecret() {
      return newBase64Secret();
    }
  }

  /** {@code hookline connect jira}: prints the URL and secret to enter in Jira's webhook form. */
  @Command(name = "jira", description = "Generate the secret of a Jira webhook.")
  public static class Jira extends ConnectSecretCommand {
    protected Jira() {
      super(
          "jira",
          """
          As an administrator of Jira, open System > WebHooks > Create.
            URL      {url}/webhooks/jira/{org}
            Secret   {secret}
            Events   created, updated and deleted of Issue, Comment and Worklog;
                     all events of Sprint and Version
            Leave "Exclude body" off.
          """);
    }
  }

  @Command(name = "alertmanager", description = "Generate a token for Alertmanager or Grafana.")
  static final class Alertmanager extends ConnectSecretCommand {
    Alertmanager() {
      super(
          "alertmanager",
          """
          In alertmanager.yml, add this to each receiver that pages for production. Then reload.
              webhook_configs:
                - url: {url}/webhooks/alertmanager/{org}
                  send_resolved: true
                  http_config: {authorization: {credentials: "{secret}"}}
          In Grafana, add a Webhook integration to the contact point, with that URL and those credentials.
          An alert with the labels severity=critical and service=NAME is an incident of that service.
          For other labels, see docs/connect/alertmanager.md.
          """);
    }
  }

  @Command(name = "pagerduty", description = "Store the secret that PagerDuty issues.")
  static final class PagerDuty extends ConnectSenderCommand {
    PagerDuty() {
      super(
          "pagerduty",
          """
          For each subscription, open Integrations > Generic Webhooks (v3) > New Webhook in PagerDuty.
            URL      {url}/webhooks/pagerduty/{org}
            Scope    the account, if you can
            Events   all incident.* events
          PagerDuty then shows a secret, only once. Store it at once:
            hookline connect pagerduty {org} --secret
          """);
    }

    @Override
    boolean generatesSecret() {
      return false;
    }
  }

  @Command(name = "api", description = "Generate a token for the deployment and incident API.")
  static final class Api extends ConnectSecretCommand {
    Api() {
      super(
          "api",
          """
          Keep this token as a secret of your pipeline: {secret}
          Report each deployment (docs/connect/api.md):
            curl --fail-with-body --retry 5 {url}/api/{org}/deployments \\
              -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' \\
              -d '{"id": "build-812", "service": "orders", "commit": "3f9c2ab"}'
          """);
    }
  }

  /** {@code hookline connect gitea}: prints the webhook URL and secret for Gitea or Forgejo. */
  @Command(name = "gitea", description = "Generate the secret of a Gitea or Forgejo webhook.")
  public static class Gitea extends ConnectSecretCommand {
    @Option(
        names = "--server",
        description =
            "The URL of the Gitea server. The gateway refuses the deliveries of any other.")
    protected Optional<URI> server = Optional.empty();

    @Option(names = "--moved", description = "The organisation's server has a new URL.")
    private boolean hasMoved;

    protected Gitea() {
      super(
          "gitea",
          """
          In your organisation at Gitea or Forgejo, open Settings > Webhooks > Add Webhook > Gitea.
            URL      {url}/webhooks/gitea/{org}
            Secret   {secret}
            Trigger  All Events
          For a private address, add the host to ALLOWED_HOST_LIST in app.ini: under [egress] from
          Gitea 29 on, under [security] from 1.27 on, and otherwise under [webhook].
          """);
    }

    @Override
    protected ObjectNode sections(ConnectSession connection) {
      // Only the local stack's gateway can record the first server that it hears from.
      if (server.isEmpty()
          && installationOption.given(context).isPresent()
          && knownServer(connection).isEmpty()) {
        throw HooklineException.error(
            "the gateway must know the Gitea server, so that it can refuse a second one; pass its ROOT_URL with --server");
      }
      recordServer(connection, server.map(Gitea::nameOf));
      return object();
    }

    private static String nameOf(URI rootUrl) {
      return GiteaServerFile.serverAt(rootUrl.toString())
          .orElseThrow(
              () ->
                  HooklineException.error(
                      "--server must be Gitea's ROOT_URL, such as https://git.example.com"));
    }

    private static Optional<String> knownServer(ConnectSession connection) {
      return Stream.concat(
              Stream.of(connection.store()),
              connection.installation().connectionStore().map(ConnectionStore::new).stream())
          .flatMap(store -> GiteaServerFile.of(store, connection.key().org()).read().stream())
          .findFirst();
    }

    /** Records the server if it is known, and fails if the organisation has another. */
    protected final void recordServer(ConnectSession connection, Optional<String> name) {
      if (name.isEmpty()) {
        if (hasMoved) {
          throw HooklineException.error("--moved needs the new URL; pass it with --server");
        }
        return;
      }
      String org = connection.key().org();
      GiteaServerFile file = GiteaServerFile.of(connection.store(), org);
      Optional<String> known = knownServer(connection);
      if (known.isPresent() && !known.equals(name) && !hasMoved) {
        throw HooklineException.error(GiteaServerFile.conflict(org, known.get(), name.get()));
      }
      file.write(name.get());
      connection.terminal().print("The Gitea server of %s is %s.".formatted(org, name.get()));
      if (!connection.local()) {
        connection.terminal().print("Also copy " + file.path() + " to the gateway.");
      }
    }
  }
}
