package dev.hookline.gateway;

import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.settings.KafkaAccess;
import dev.hookline.contract.settings.Secret;
import dev.hookline.contract.settings.Setting;
import dev.hookline.contract.settings.SettingException;
import dev.hookline.contract.settings.Size;
import dev.hookline.outbox.table.OutboxConfig;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The gateway's settings, described in docs/configuration.md.
 *
 * @param listen address for webhooks; port 0 is any free one
 * @param admin address for health and metrics
 * @param durability where an event must be before it is answered with 202
 * @param outbox used with the durability kafka-or-outbox
 * @param kafka the cluster that stores accepted deliveries
 * @param redis the server that keeps claims; empty: they are kept in memory
 * @param limits of one gateway
 * @param organisations by name; other senders are refused
 */
public record GatewayConfig(
    @Setting("127.0.0.1:8080") InetSocketAddress listen,
    @Setting("127.0.0.1:8081") InetSocketAddress admin,
    @Setting("kafka") Durability durability,
    OutboxConfig outbox,
    Kafka kafka,
    Optional<Redis> redis,
    Limits limits,
    @Setting(min = "1") Map<String, Organisation> organisations) {

  /**
   * Checks the ports and the organisations' names.
   *
   * @throws SettingException naming the setting
   */
  public GatewayConfig {
    if (listen.getPort() != 0 && listen.getPort() == admin.getPort()) {
      throw new SettingException("admin", "has the same port as 'listen'; choose another one");
    }
    if (durability == Durability.KAFKA_OR_OUTBOX && outbox.url().isEmpty()) {
      throw new SettingException("outbox.url", "is missing; set it, or use 'durability: kafka'");
    }
    for (String name : organisations.keySet()) {
      if (!EventIdentity.isOrg(name)) {
        throw new SettingException(
            "organisations." + name,
            "must be renamed: 1 to 64 of a-z, 0-9, _ and -, starting with a letter or digit");
      }
    }
  }

  /** What may store an event. */
  public enum Durability {
    KAFKA,
    KAFKA_OR_OUTBOX;

    @Override
    public String toString() {
      return name().replace('_', '-');
    }
  }

  /**
   * The Kafka cluster.
   *
   * @param bootstrapServers {@code host:port}, separated by commas
   * @param buffer memory for records that Kafka has not confirmed; beyond it, 503
   * @param clientProperties access settings of the Kafka client
   */
  public record Kafka(
      @Setting(example = "kafka-1:9092,kafka-2:9092") String bootstrapServers,
      @Setting(value = "96MiB", min = "64MiB", max = "16GiB") Size buffer,
      KafkaAccess clientProperties) {}

  /**
   * The Redis server.
   *
   * @param url {@code redis://} or {@code rediss://}, with the port
   * @param timeout how long a request waits for one answer
   * @param user empty: Redis's default user
   * @param password of that user
   */
  public record Redis(
      @Setting(example = "redis://redis:6379") URI url,
      @Setting(value = "100ms", min = "10ms", max = "1s") Duration timeout,
      Optional<String> user,
      Optional<Secret> password) {

    private static final Set<String> SCHEMES = Set.of("redis", "rediss");

    /**
     * Checks the URL, and that a user has a password.
     *
     * @throws SettingException naming the setting
     */
    public Redis {
      if (!SCHEMES.contains(url.getScheme()) || url.getPort() < 0) {
        throw new SettingException("url", "must be redis://host:port or rediss://host:port");
      }
      if (url.getRawUserInfo() != null) {
        throw new SettingException(
            "url", "holds a user or password; move them to 'user' and 'password'");
      }
      if (user.isPresent() && password.isEmpty()) {
        throw new SettingException("password", "is missing, and 'user' is set; set both");
      }
    }
  }

  /**
   * The limits of one gateway.
   *
   * @param maxInFlightBytes memory for the bodies of all requests; beyond it, 503
   * @param maxInFlightRequests at once; beyond it, 503
   * @param requestTimeout of one request, from its headers to its answer
   */
  public record Limits(
      @Setting(value = "128MiB", min = "64MiB", max = "16GiB") Size maxInFlightBytes,
      @Setting(value = "1000", min = "1", max = "100000") int maxInFlightRequests,
      @Setting(value = "8s", min = "4s", max = "19s") Duration requestTimeout) {}

  /**
   * An organisation whose webhooks are accepted.
   *
   * @param secrets by source; a delivery may be signed with any secret of its source
   * @param rateLimit empty: no limit
   */
  public record Organisation(
      @Setting(min = "1") Map<String, List<WebhookSecret>> secrets, Optional<RateLimit> rateLimit) {

    private static final int MAX_SECRETS = 10;

    /**
     * Checks the sources and their secrets.
     *
     * @throws SettingException naming the setting
     */
    public Organisation {
      secrets.forEach(Organisation::check);
    }

    private static void check(String source, List<WebhookSecret> secrets) {
      // In {github:secret}, without a blank, the secret is part of the key.
      String setting = "secrets." + source.replaceFirst("(?s)[^\\w-].*", "…");
      Provider provider =
          Providers.find(source)
              .orElseThrow(
                  () -> new SettingException(setting, "is unknown; known: " + Providers.names()));
      if (secrets.isEmpty() || secrets.size() > MAX_SECRETS) {
        throw new SettingException(setting, "must hold 1 to " + MAX_SECRETS + " secrets");
      }
      Set<String> names = new HashSet<>();
      for (int i = 0; i < secrets.size(); i++) {
        WebhookSecret secret = secrets.get(i);
        Optional<String> fault = provider.validateSecret(secret.value());
        if (fault.isPresent()) {
          throw new SettingException(setting + "[" + i + "]", fault.get());
        }
        if (secret.name().isPresent() && !names.add(secret.name().get())) {
          throw new SettingException(setting + "[" + i + "].name", "is used twice; change one");
        }
      }
    }

    /**
     * Returns the secrets with which a source may sign its deliveries.
     *
     * @param source the provider's name
     * @param time secrets that have ended by then are left out
     * @return empty if the organisation does not accept the source
     */
    public List<Secret> secrets(String source, Instant time) {
      return secrets.getOrDefault(source, List.of()).stream()
          .filter(secret -> secret.isValidAt(time))
          .map(WebhookSecret::value)
          .toList();
    }
  }

  /**
   * A rate limit, applied as a token bucket.
   *
   * @param perSecond average number of deliveries per second
   * @param burst deliveries at once
   */
  public record RateLimit(
      @Setting(min = "0.001", max = "1000000") double perSecond,
      @Setting(min = "1", max = "1000000") int burst) {}
}
