package dev.hookline.panels;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hookline.clients.Http;
import dev.hookline.secrets.ConnectedSecrets;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the gateway which organisations and sources have a webhook secret. Thread-safe. */
public final class ConfiguredSourceReader {
  private static final Logger LOG = LoggerFactory.getLogger(ConfiguredSourceReader.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final URI settings;
  private volatile JsonNode lastSettings = MissingNode.getInstance();
  private volatile boolean isFailing;
  private volatile long failedAt;
  private volatile Map<String, Set<String>> lastSources = Map.of();
  private volatile Map<String, Set<String>> connected = Map.of();

  /** Creates a reader for the gateway with the given admin URL. */
  public ConfiguredSourceReader(URI admin) {
    settings = URI.create(admin + "/settings");
  }

  /**
   * Returns the organisation's sources that have a real webhook secret, not just the demo's, as of
   * the last {@link #read}.
   */
  public Set<String> connected(String org) {
    return connected.getOrDefault(org, Set.of());
  }

  /**
   * Fetches the gateway's {@code /settings}. Returns the last response if the gateway is down, or a
   * missing node if it has never responded.
   */
  public JsonNode settings() {
    read();
    return lastSettings;
  }

  /**
   * Returns the sources that have a secret, by organisation. While the gateway is down, returns the
   * last known result.
   */
  public Map<String, Set<String>> read() {
    // Back off after a failure, so that a hanging gateway does not slow down every page.
    if (isFailing && System.nanoTime() - failedAt < 5 * TIMEOUT.toNanos()) {
      return lastSources;
    }
    try {
      Http.Response response = Http.get(settings, TIMEOUT);
      if (response.status() != 200) {
        throw new IOException("status " + response.status());
      }
      Map<String, Set<String>> sources = new TreeMap<>();
      Map<String, Set<String>> withOwnSecret = new TreeMap<>();
      lastSettings = JSON.readTree(response.body());
      for (JsonNode secret : lastSettings.path("secrets")) {
        String org = secret.path("org").asText();
        String source = secret.path("source").asText();
        sources.computeIfAbsent(org, key -> new TreeSet<>()).add(source);
        if (!secret.path("name").asText().equals(ConnectedSecrets.DEMO_NAME)) {
          withOwnSecret.computeIfAbsent(org, key -> new TreeSet<>()).add(source);
        }
      }
      connected = withOwnSecret;
      lastSources = sources;
      isFailing = false;
    } catch (IOException e) {
      LOG.debug("Cannot read {}", settings, e);
      failedAt = System.nanoTime();
      isFailing = true;
    }
    return lastSources;
  }
}
