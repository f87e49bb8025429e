package dev.hookline.gateway;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.HashKeyStore;
import dev.hookline.config.Periodic;
import dev.hookline.config.SettingException;
import dev.hookline.gateway.authenticate.OrganisationRegistry;
import dev.hookline.gateway.metrics.GatewayMetrics;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changes of the settings to a running gateway. It compares the loaded values, so it also
 * notices changed secret files and replaced symbolic links.
 */
final class SettingsReloader implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SettingsReloader.class);

  /** The result of one load. Exactly one of the two fields is null. */
  private record LoadResult(GatewayConfig config, String error) {}

  private record State(Instant loadedAt, List<String> needsRestart, Optional<String> error) {}

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "settings"));
  private final GatewayConfig initialConfig;
  private final Supplier<GatewayConfig> loader;
  private final Optional<ConnectionStore> connections;
  private final OrganisationRegistry organisations;
  private final Clock clock;
  private final GatewayMetrics metrics;
  private final Instant startedAt;
  private LoadResult previous;
  private LoadResult handled;
  private volatile State state;

  /** The addresses from {@code hookline connect --url}, by {@code ORG/SOURCE}. */
  private volatile Map<String, String> publicUrls = Map.of();

  SettingsReloader(
      GatewayConfig initialConfig,
      Supplier<GatewayConfig> loader,
      Optional<ConnectionStore> connections,
      OrganisationRegistry organisations,
      Clock clock,
      GatewayMetrics metrics) {
    this.initialConfig = initialConfig;
    this.loader = loader;
    this.connections = connections;
    this.organisations = organisations;
    this.clock = clock;
    this.metrics = metrics;
    startedAt = now();
    previous = new LoadResult(initialConfig, null);
    handled = previous;
    state = new State(startedAt, List.of(), Optional.empty());
    metrics.registerSettings(
        () -> state.error().isPresent(), () -> !state.needsRestart().isEmpty());
  }

  /** Checks the settings every second from now on. */
  void start() {
    Periodic.schedule(timer, Duration.ofSeconds(1), this::check);
  }

  /**
   * Loads the settings, and applies a change only once two consecutive loads agree, because a
   * half-written file can happen to be valid.
   */
  void check() {
    LoadResult loaded = load();
    if (loaded.equals(previous) && !loaded.equals(handled)) {
      handled = loaded;
      state = loaded.config() == null ? reject(loaded.error()) : apply(loaded.config());
    }
    previous = loaded;
  }

  private LoadResult load() {
    try {
      connections.ifPresent(store -> publicUrls = publicUrls(store));
      return new LoadResult(loader.get(), null);
    } catch (SettingException e) {
      return new LoadResult(null, e.getMessage());
    } catch (RuntimeException e) {
      // Report only the exception's class, because its message may quote a secret.
      return new LoadResult(
          null,
          "loading the gateway's settings file failed with "
              + e.getClass().getName()
              + "; undo the last edit");
    }
  }

  private static Map<String, String> publicUrls(ConnectionStore store) {
    Map<String, String> urls = new TreeMap<>();
    for (ConnectionStore.Key key : store.keys()) {
      store
          .webhook(key)
          .flatMap(ConnectionStore.Webhook::url)
          .ifPresent(url -> urls.put(key.org() + "/" + key.source(), url));
    }
    return urls;
  }

  private State reject(String reason) {
    LOG.error("rejected the new settings and kept the old ones: {}", reason);
    return new State(state.loadedAt(), state.needsRestart(), Optional.of(reason));
  }

  private State apply(GatewayConfig config) {
    organisations.replace(config.organisations());
    LOG.info("reloaded the settings of {} organisations", config.organisations().size());
    Gateway.warnOfPublicSecrets(config);
    Map<String, Object> running = nonReloadableSections(initialConfig);
    Map<String, Object> changed = new TreeMap<>(nonReloadableSections(config));
    running.forEach(changed::remove);
    if (!changed.isEmpty()) {
      LOG.warn("restart the gateway to apply the changes of {}", changed.keySet());
    }
    return new State(now(), List.copyOf(changed.keySet()), Optional.empty());
  }

  private static Map<String, Object> nonReloadableSections(GatewayConfig config) {
    return Map.ofEntries(
        Map.entry("listen", config.listen()),
        Map.entry("admin", config.admin()),
        Map.entry("allowedHosts", config.allowedHosts()),
        Map.entry("kafka", config.kafka()),
        Map.entry("durability", config.durability()),
        Map.entry("outbox", config.outbox()),
        Map.entry("redis", config.redis()),
        Map.entry("limits", config.limits()));
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  /** Returns the response body of {@code /settings}. */
  ObjectNode describe() {
    State current = state;
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("started_at", startedAt.toString())
            .put("topic", initialConfig.kafka().topic())
            .put("loaded_at", current.loadedAt().toString())
            .put("rejected", current.error().orElse(null));
    current.needsRestart().forEach(json.putArray("needs_restart")::add);
    publicUrls.forEach(json.putObject("public_urls")::put);
    InetSocketAddress listen = initialConfig.listen();
    // A gateway that listens on all addresses, as in a container, cannot know how it is reached.
    if (listen.getHostString().matches("[\\w.-]+") && !listen.getHostString().equals("0.0.0.0")) {
      json.put("listen_url", "http://" + listen.getHostString() + ":" + listen.getPort());
    }
    if (organisations.needsHashKey()) {
      try {
        var unused = HashKeyStore.of(System.getenv()).read();
      } catch (SettingException e) {
        json.put("hash_key_error", e.getMessage());
      }
    }
    metrics.availability.describe(json, clock.instant());
    json.setAll(metrics.describeFaults());
    json.set("refusals", metrics.refusals.describe());
    json.set("offered_secrets", organisations.describeOfferedSecrets(clock.instant()));
    return json.set("secrets", organisations.describeSecrets(clock.instant()));
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
