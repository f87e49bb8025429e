package dev.hookline.cli.connect;

import static dev.hookline.clients.JsonObjects.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.HooklineMain;
import dev.hookline.cli.LocalInstallation;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.InstallationOption;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.gateway.GatewayReader;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.secrets.ConnectedSecrets;
import dev.hookline.secrets.OrganisationConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a {@code connect} command while it connects one source of one organisation to an
 * installation. It holds a file lock, so that concurrent commands cannot each create a secret or a
 * GitHub App for that source.
 *
 * @param local whether the gateway reads the connection store directly; if not, the user must copy
 *     the connection file to the gateway
 * @param lock the file lock that {@link #open} has acquired
 */
public record ConnectSession(
    ConnectionStore.Key key,
    ConnectionStore store,
    Installation installation,
    boolean local,
    Terminal terminal,
    FileChannel lock)
    implements AutoCloseable {

  private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Opens a session and takes its file lock. It also starts the local stack if necessary, and
   * replaces the demo's publicly known webhook secrets with a private one.
   */
  static ConnectSession open(CliContext context, InstallationOption option, ConnectionStore.Key key)
      throws IOException {
    if (!EventIdentity.isOrg(key.org())) {
      throw HooklineException.error(
          "the organisation must be 1 to 64 of a-z, 0-9, _ and -; got '" + key.org() + "'");
    }
    boolean isLocalStack = option.given(context).isEmpty();
    if (isLocalStack
        && CliPlugin.all().stream().anyMatch(plugin -> plugin.localJob(context).isPresent())
        && LocalInstallation.find(context).filter(up -> up.phase().equals("ready")).isEmpty()
        && HooklineMain.run(context, "up", "--detach") == ExitCode.ERROR) {
      throw HooklineException.error(
          "the stack did not start; fix the error above, then run 'hookline connect' again");
    }
    Installation installation = option.load(context);
    // Connections for a remote installation get their own directory, so that the local stack does
    // not load them.
    String id = ContentHash.of(installation.gateway().toString().getBytes(UTF_8)).substring(0, 8);
    ConnectionStore store = ConnectionStore.in(context.home().resolve("installation-" + id));
    Optional<ConnectionStore> mounted = installation.connectionStore().map(ConnectionStore::new);
    boolean local =
        mounted.isPresent() && (isLocalStack || Files.isWritable(mounted.get().directory()));
    if (local) {
      store = mounted.get();
    } else if (mounted.isPresent()
        && mounted.get().keys().contains(key)
        && !store.keys().contains(key)) {
      // Copy the connection from the read-only store, so that a run in a new pod keeps the existing
      // App and secret.
      ConnectionStore.writeFile(
          store.file(key, "yaml"), Files.readString(mounted.get().file(key, "yaml")));
    }
    store.replaceDemoSecrets();
    FileChannel lock =
        FileChannel.open(
            store.file(key, "lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      throw HooklineException.error(
          "another command is connecting %s of %s; end it first"
              .formatted(key.source(), key.org()));
    }
    return new ConnectSession(key, store, installation, local, context.terminal(false), lock);
  }

  /**
   * Returns the stored webhook secrets, or an empty list if the source has not been connected yet.
   */
  public List<Secret> secrets() {
    return store.webhook(key).map(ConnectionStore.Webhook::secrets).orElse(List.of());
  }

  /**
   * Returns the source description that {@code connect custom} has stored. It is not merged with a
   * shipped description, so it may contain only {@code redact}.
   */
  Optional<SourceDescription> description() {
    try {
      return ConnectedSecrets.description(store, key);
    } catch (SettingException e) { // an earlier release has accepted it, so it must be replaceable
      return Optional.empty();
    }
  }

  /**
   * Fails if the stored description has a path that is neither in {@code next} nor {@code dropped}.
   * It also reads the gateway's own file, because a copy that is made for the user to install may
   * be older than that.
   */
  void requireHiddenPaths(HiddenPaths next, List<String> dropped) {
    List<String> missing =
        Stream.concat(
                Stream.of(store), installation.connectionStore().map(ConnectionStore::new).stream())
            .flatMap(stored -> HiddenPaths.of(stored, key).droppedBy(next))
            .filter(path -> !dropped.contains(path))
            .distinct()
            .toList();
    if (!missing.isEmpty()) {
      throw HooklineException.error(
          ("nothing was changed, because %s would store more of %s, which its 'redact' or 'hash' lists now."
                  + " Run 'hookline connect custom' with a file that has these paths under the same key, or drop them with %s")
              .formatted(
                  key.source(),
                  missing,
                  missing.stream()
                      .map(path -> "--drop '" + path.replace("'", "'\\''") + "'")
                      .collect(Collectors.joining(" "))));
    }
  }

  /**
   * Returns the description by which the gateway reads a custom source now: the stored one, the one
   * in the gateway's file, or the shipped one. Empty if the source is new or not a custom one.
   */
  Optional<SourceDescription> currentDescription(Map<String, String> environment) {
    OrganisationConfig configured;
    try {
      configured = installation.organisation(key.org(), environment);
    } catch (HooklineException e) { // the gateway's file may be on another machine
      configured = new OrganisationConfig(Map.of(), Optional.empty());
    }
    String source = key.source();
    if (secrets().isEmpty() && !configured.secrets().containsKey(source)) {
      return Optional.empty();
    }
    SourceDescription fallback =
        configured.sources().getOrDefault(source, CustomSources.shipped().get(source));
    return description()
        .or(() -> Optional.ofNullable(fallback))
        .map(written -> CustomSources.resolve(source, written));
  }

  /**
   * Returns the gateway's public URL as stored for this connection. Falls back to the URL stored
   * for any other connection.
   */
  Optional<String> knownUrl() {
    return urlOf(key)
        .or(() -> store.keys().stream().flatMap(other -> urlOf(other).stream()).findFirst());
  }

  private Optional<String> urlOf(ConnectionStore.Key other) {
    return store.webhook(other).flatMap(ConnectionStore.Webhook::url);
  }

  /**
   * Adds the webhook secrets, the gateway's public URL and the given sections to the connection
   * file, and keeps everything else in it. Only a description replaces the stored one as a whole.
   */
  public void save(List<Secret> secrets, Optional<String> url, ObjectNode sections) {
    boolean isNew = secrets().isEmpty();
    ObjectNode webhook = sections.putObject("webhook");
    url.ifPresent(address -> webhook.put("url", address));
    // A description also gets a new revision, so that activate() waits until the gateway has loaded
    // it.
    if (!secrets().containsAll(secrets) || sections.has(ConnectedSecrets.DESCRIPTION)) {
      secrets.stream().map(Secret::reveal).forEach(webhook.putArray("secrets")::add);
      webhook.put("revision", UUID.randomUUID().toString().substring(0, 8));
    }
    // A new time makes the worker restart the connection's tasks.
    if (isNew || sections.has("api") || sections.has("import")) {
      sections.set("connected", object("at", Instant.now().toString()));
    }
    store.update(key, sections, Set.of(ConnectedSecrets.DESCRIPTION));
  }

  /**
   * Waits until the gateway has loaded the stored secrets, and fails after 30 seconds. If the
   * gateway does not read the connection store directly ({@link #local()}), tells the user which
   * file to copy instead of waiting.
   *
   * @return whether the gateway has loaded the secrets
   */
  public boolean activate() throws InterruptedException {
    ConnectionStore.Webhook webhook = store.webhook(key).orElseThrow();
    List<String> names =
        webhook.secrets().stream().map(secret -> ConnectedSecrets.nameOf(webhook, secret)).toList();
    if (local) {
      awaitGateway(names);
      return true;
    }
    terminal.print(
        "Copy %s to the gateway and the worker (docs/connect/providers.md#what-is-stored)."
            .formatted(store.file(key, "yaml")));
    return hasSecrets(names);
  }

  private void awaitGateway(List<String> names) throws InterruptedException {
    long deadline = System.nanoTime() + RELOAD_TIMEOUT.toNanos();
    if (!Sleeper.SYSTEM.pollUntil(deadline, Duration.ofMillis(250), () -> hasSecrets(names))) {
      throw HooklineException.error(
          "the secret is stored, but the gateway has not loaded it: "
              + gatewaySettings().path("rejected").asText("")
              + "; run 'hookline status', or 'hookline down' and this command again");
    }
  }

  private boolean hasSecrets(List<String> names) {
    return gatewaySettings()
        .path("secrets")
        .valueStream()
        .filter(secret -> secret.path("org").asText().equals(key.org()))
        .filter(secret -> secret.path("source").asText().equals(key.source()))
        .map(secret -> secret.path("name").asText())
        .toList()
        .containsAll(names);
  }

  private JsonNode gatewaySettings() {
    return GatewayReader.settings(installation.firstAdmin(), installation.firstAdmin());
  }

  /** Prints the address of the organisation's web page, if the installation has one. */
  public void printPage() {
    installation
        .console()
        .ifPresent(page -> terminal.print("Your numbers: " + pageOf(page, key.org())));
  }

  static String pageOf(URI console, String org) {
    return console.toString().replaceFirst("/*$", "/?org=" + org);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
