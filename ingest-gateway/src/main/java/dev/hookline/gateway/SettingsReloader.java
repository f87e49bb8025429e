package dev.hookline.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.contract.settings.SettingException;
import dev.hookline.gateway.http.GatewayMetrics;
import dev.hookline.gateway.http.Organisations;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changes of the settings to a running gateway. It compares the loaded values, so it also
 * notices changed secret files and replaced symbolic links.
 */
final class SettingsReloader implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SettingsReloader.class);

  /** The result of one load: the settings, or why they are refused. The other one is null. */
  private record Loaded(GatewayConfig config, String refusal) {}

  private record State(Instant loadedAt, List<String> needsRestart, Optional<String> refusal) {}

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "settings"));
  private final GatewayConfig atStart;
  private final Supplier<GatewayConfig> file;
  private final Organisations organisations;
  private final Clock clock;
  private final Instant startedAt;
  private Loaded previous;
  private Loaded handled;
  private volatile State state;

  SettingsReloader(
      GatewayConfig atStart,
      Supplier<GatewayConfig> file,
      Organisations organisations,
      Clock clock,
      GatewayMetrics metrics) {
    this.atStart = atStart;
    this.file = file;
    this.organisations = organisations;
    this.clock = clock;
    startedAt = now();
    previous = new Loaded(atStart, null);
    handled = previous;
    state = new State(startedAt, List.of(), Optional.empty());
    metrics.watchSettings(() -> state.refusal().isPresent(), () -> !state.needsRestart().isEmpty());
  }

  /** Checks the settings every second from now on. */
  void start() {
    var unused = timer.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
  }

  /** A change must be seen twice in a row, because a half-written file can be valid. */
  void check() {
    Loaded loaded = load();
    if (loaded.equals(previous) && !loaded.equals(handled)) {
      handled = loaded;
      state = loaded.config() == null ? refuse(loaded.refusal()) : apply(loaded.config());
    }
    previous = loaded;
  }

  private Loaded load() {
    try {
      return new Loaded(file.get(), null);
    } catch (SettingException e) {
      return new Loaded(null, e.getMessage());
    } catch (RuntimeException e) {
      // An exception would end the schedule. Its message may quote a secret.
      return new Loaded(
          null, "loading failed with " + e.getClass().getName() + "; undo the change");
    }
  }

  private State refuse(String reason) {
    LOG.error("the new settings are refused, and the old ones stay: {}", reason);
    return new State(state.loadedAt(), state.needsRestart(), Optional.of(reason));
  }

  private State apply(GatewayConfig config) {
    organisations.replace(config.organisations());
    LOG.info("reloaded the settings of {} organisations", config.organisations().size());
    PublicSecrets.warn(config);
    Map<String, Object> running = fixedSections(atStart);
    Map<String, Object> changed = new TreeMap<>(fixedSections(config));
    running.forEach(changed::remove);
    if (!changed.isEmpty()) {
      LOG.warn("restart the gateway to apply the changes of {}", changed.keySet());
    }
    return new State(now(), List.copyOf(changed.keySet()), Optional.empty());
  }

  private static Map<String, Object> fixedSections(GatewayConfig config) {
    return Map.of(
        "listen",
        config.listen(),
        "admin",
        config.admin(),
        "kafka",
        config.kafka(),
        "durability",
        config.durability(),
        "outbox",
        config.outbox(),
        "redis",
        config.redis(),
        "limits",
        config.limits());
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  /** The answer of {@code /settings}. */
  JsonNode describe() {
    State current = state;
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("started_at", startedAt.toString())
            .put("loaded_at", current.loadedAt().toString())
            .put("rejected", current.refusal().orElse(null));
    current.needsRestart().forEach(json.putArray("needs_restart")::add);
    return json.set("secrets", organisations.describeSecrets(clock.instant()));
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
