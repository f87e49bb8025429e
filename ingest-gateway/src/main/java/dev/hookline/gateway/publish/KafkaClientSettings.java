package dev.hookline.gateway.publish;

import dev.hookline.gateway.GatewayConfig;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;

/** The properties that the producer and the admin client share. */
final class KafkaClientSettings {

  private KafkaClientSettings() {}

  /** Returns the shared properties in a new map. */
  static Map<String, Object> of(GatewayConfig.Kafka kafka) {
    Map<String, Object> settings = new HashMap<>(kafka.clientProperties().properties());
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, kafka.bootstrapServers());
    // A partition leader that is cut off from its cluster does not know that it has been replaced.
    // With the default, a client would keep using the stale metadata for 5 minutes.
    settings.put(CommonClientConfigs.METADATA_MAX_AGE_CONFIG, 5_000L);
    // A client without an open connection tries one broker at a time. With the defaults, each
    // attempt to reach a broker whose host has disappeared takes 10 to 30 s.
    settings.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, 3_000L);
    settings.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, 5_000L);
    return settings;
  }
}
