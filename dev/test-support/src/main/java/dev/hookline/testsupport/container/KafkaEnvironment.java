package dev.hookline.testsupport.container;

import dev.hookline.standalone.servers.launch.Template;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

/**
 * Converts the settings of {@code kafka/server.properties} to environment variables for the
 * official Kafka image.
 */
final class KafkaEnvironment {
  /** Settings that the image decides itself: addresses and directories. */
  private static final Set<String> SET_BY_IMAGE =
      Set.of(
          "process.roles",
          "node.id",
          "controller.quorum.voters",
          "listeners",
          "advertised.listeners",
          "listener.security.protocol.map",
          "inter.broker.listener.name",
          "controller.listener.names",
          "log.dirs");

  /**
   * The values of the replication placeholders in {@code kafka/server.properties}. Both are 1,
   * because the container is a single broker.
   */
  private static final Map<String, String> REPLICAS =
      Map.of("{{replicas}}", "1", "{{inSync}}", "1");

  private KafkaEnvironment() {}

  static Map<String, String> fromServerProperties() {
    Properties settings = new Properties();
    try {
      settings.load(new StringReader(Template.read("kafka/server.properties")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, String> environment = new TreeMap<>();
    for (String key : settings.stringPropertyNames()) {
      if (!SET_BY_IMAGE.contains(key)) {
        environment.put(
            "KAFKA_" + key.toUpperCase(Locale.ROOT).replace('.', '_'),
            REPLICAS.getOrDefault(settings.getProperty(key), settings.getProperty(key)));
      }
    }
    return environment;
  }
}
