package dev.hookline.gateway.testing;

import dev.hookline.config.Secret;
import dev.hookline.config.Settings;
import dev.hookline.config.Size;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.GatewayConfig.Kafka;
import dev.hookline.gateway.GatewayConfig.Limits;
import dev.hookline.gateway.GatewayConfig.Redis;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.WebhookSecret;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings for gateways in this JVM. Their request timeout exceeds the maximum for a file, because
 * a busy machine can stall for 30 s.
 */
public final class Configs {

  /** The secret of organisation {@code acme}, for both sources. */
  public static final Secret SECRET = new Secret("test-secret-Ü");

  /** A second secret of {@code acme}, for GitHub. */
  public static final Secret NEXT_SECRET = new Secret("next-secret");

  /** The secret of organisation {@code shop}. */
  public static final Secret SECRET_OF_STRIPE = new Secret("whsec_invented");

  /** The token of each source of organisation {@code sdks}. */
  public static final Secret TOKEN = new Secret("0123456789abcdef0123456789abcdef");

  private Configs() {}

  /** Returns settings with free ports and in-memory claims. */
  public static GatewayConfig inMemory(String kafka) {
    return config(kafka, Optional.empty());
  }

  /**
   * Returns settings with Redis and a long timeout, so that a slow reply does not count as an
   * outage.
   */
  public static GatewayConfig withRedis(String kafka, String redis) {

    return config(
        kafka,
        Optional.of(
            new Redis(
                URI.create(redis), Duration.ofSeconds(35), Optional.empty(), Optional.empty())));
  }

  /** Returns a copy with a request timeout such as {@code 8s}. */
  public static GatewayConfig withRequestTimeout(GatewayConfig config, String timeout) {
    return new GatewayConfig(
        config.listen(),
        config.admin(),
        config.allowedHosts(),
        config.demo(),
        GatewayConfig.Durability.KAFKA,
        OutboxConfig.NONE,
        config.kafka(),
        config.redis(),
        Settings.of(Limits.class, Map.of("requestTimeout", timeout)),
        config.organisations());
  }

  /** Snowplow and Amplitude have the descriptions from docs/connect/sdks.md. */
  private static OrganisationConfig sdks() {
    Map<String, List<WebhookSecret>> secrets = new HashMap<>();
    for (String sdk :
        List.of("segment", "rudderstack", "posthog", "cloudevents", "snowplow", "amplitude")) {
      secrets.put("custom-" + sdk, WebhookSecret.listOf(TOKEN));
    }
    SourceDescription snowplow =
        Settings.of(
            SourceDescription.class,
            Map.of(
                "signature", "token",
                "each", "data",
                "id", "eid",
                "type", "e",
                "time", "ttm|dtm",
                "retriesDiffer", "true"));
    SourceDescription amplitude =
        Settings.of(
            SourceDescription.class,
            Map.of(
                "signature", "token",
                "tokenField", "api_key",
                "each", "events",
                "id", "insert_id",
                "type", "event_type",
                "time", "time",
                "retriesDiffer", "true",
                "response", "{\"code\": 200}"));
    return new OrganisationConfig(
        secrets,
        Map.of("custom-snowplow", snowplow, "custom-amplitude", amplitude),
        Optional.empty());
  }

  private static GatewayConfig config(String kafka, Optional<Redis> redis) {
    InetSocketAddress anyPort = InetSocketAddress.createUnresolved("127.0.0.1", 0);
    return new GatewayConfig(
        anyPort,
        anyPort,
        List.of(),
        false,
        GatewayConfig.Durability.KAFKA,
        OutboxConfig.NONE,
        Settings.of(Kafka.class, Map.of("bootstrapServers", kafka)),
        redis,
        new Limits(Size.parse("128MiB"), 1000, Duration.ofSeconds(50)),
        Map.of(
            "acme",
            new OrganisationConfig(
                Map.of(
                    "github",
                    WebhookSecret.listOf(SECRET, NEXT_SECRET),
                    "jira",
                    WebhookSecret.listOf(SECRET)),
                Optional.empty()),
            "on-call",
            new OrganisationConfig(
                Map.of("alertmanager", WebhookSecret.listOf(NEXT_SECRET)), Optional.empty()),
            "shop",
            new OrganisationConfig(
                Map.of("custom-stripe", WebhookSecret.listOf(SECRET_OF_STRIPE)), Optional.empty()),
            "sdks",
            sdks(),
            "hub-only",
            new OrganisationConfig(
                Map.of("github", WebhookSecret.listOf(SECRET)), Optional.empty()),
            "slow",
            new OrganisationConfig(
                Map.of("github", WebhookSecret.listOf(SECRET)),
                Optional.of(new OrganisationConfig.RateLimit(0.01, 2)))));
  }
}
