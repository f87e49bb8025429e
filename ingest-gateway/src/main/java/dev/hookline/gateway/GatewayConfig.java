package dev.hookline.gateway;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.HostCheck;
import dev.hookline.config.KafkaAccess;
import dev.hookline.config.KafkaPrefix;
import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.config.Size;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.Topics;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.secrets.ConnectedSecrets;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.PublicSecrets;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The gateway's settings, described in docs/reference/configuration.md.
 *
 * @param listen the address for webhooks; port 0 picks a free port
 * @param admin the address for health and metrics
 * @param allowedHosts additional host names that the admin server accepts in the Host header
 * @param demo whether the public secrets of conf/demo.yaml are accepted
 * @param durability where an event must be stored before the gateway responds with 202
 * @param outbox used if the durability is kafka-or-outbox
 * @param redis stores the claims; if it is empty, they are kept in memory
 * @param organisations by name; deliveries for other names are rejected
 */
public record GatewayConfig(
    @Setting("127.0.0.1:8080") InetSocketAddress listen,
    @Setting("127.0.0.1:8081") InetSocketAddress admin,
    List<String> allowedHosts,
    @Setting("false") boolean demo,
    @Setting("kafka") Durability durability,
    OutboxConfig outbox,
    Kafka kafka,
    Optional<Redis> redis,
    Limits limits,
    @Setting(min = "1") Map<String, OrganisationConfig> organisations) {

  /** Validates the ports, the outbox, and the organisations' names and secrets. */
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
    HostCheck.validate(allowedHosts);
    if (!demo) {
      PublicSecrets.reject(organisations);
    }
  }

  /** Returns these settings with the store's connections, and without public secrets. */
  GatewayConfig withConnections(ConnectionStore store) {
    return new GatewayConfig(
        listen,
        admin,
        allowedHosts,
        demo,
        durability,
        outbox,
        kafka,
        redis,
        limits,
        ConnectedSecrets.addTo(organisations, store));
  }

  /** The stores that can make an event durable. */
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
   * @param maxRecordSize the topics' {@code max.message.bytes}
   * @param prefix is prepended to the topic's name and to the keys in Redis
   * @param buffer memory for unacknowledged records; if it is full, the response is 503
   */
  public record Kafka(
      @Setting(example = "kafka-1:9092,kafka-2:9092") String bootstrapServers,
      @Setting(value = RecordLimit.MAX, min = RecordLimit.MIN, max = RecordLimit.MAX)
          Size maxRecordSize,
      Optional<String> prefix,
      @Setting(value = "96MiB", min = "64MiB", max = "16GiB") Size buffer,
      KafkaAccess clientProperties) {

    /** Validates the prefix. */
    public Kafka {
      prefix.ifPresent(KafkaPrefix::validate);
    }

    /** Returns the topic of accepted deliveries. */
    public String topic() {
      return prefix.orElse("") + Topics.WEBHOOK_EVENTS;
    }
  }

  /**
   * The Redis server.
   *
   * @param url {@code redis://} or {@code rediss://}, with the port
   * @param timeout how long a request waits for one Redis command
   * @param user empty for Redis's default user
   */
  public record Redis(
      @Setting(example = "redis://redis:6379", emptyDisablesSection = true) URI url,
      @Setting(value = "1s", min = "10ms", max = "1s") Duration timeout,
      Optional<String> user,
      Optional<Secret> password) {

    private static final Set<String> SCHEMES = Set.of("redis", "rediss");

    /** Validates the URL, and that a user has a password. */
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
   * The limits of one gateway. When an in-flight limit is reached, the oldest request whose body is
   * still being read is evicted with a 503.
   *
   * @param maxInFlightBytes memory for the bodies of all concurrent requests
   * @param requestTimeout the time from a request's headers to its response
   */
  public record Limits(
      @Setting(value = "128MiB", min = "64MiB", max = "16GiB") Size maxInFlightBytes,
      @Setting(value = "1000", min = "1", max = "100000") int maxInFlightRequests,
      @Setting(value = "8s", min = "4s", max = "19s") Duration requestTimeout) {}
}
