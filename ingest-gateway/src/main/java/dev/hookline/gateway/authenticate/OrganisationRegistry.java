package dev.hookline.gateway.authenticate;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hookline.config.Secret;
import dev.hookline.contract.Topics;
import dev.hookline.gateway.limit.TokenBucket;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Provider;
import dev.hookline.provider.RetryPeriods;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.PublicSecrets;
import dev.hookline.secrets.WebhookSecret;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The configured organisations with their secrets, the time at which each secret last matched, and
 * their rate limits. Thread-safe, so the configuration can be replaced while requests are running.
 */
public final class OrganisationRegistry {

  /**
   * A configured secret, and when it was last used.
   *
   * @param label the secret's name or position, never anything derived from its value
   * @param lastMatch in epoch milliseconds, or 0 if it has not matched since the gateway started
   */
  private record SecretUsage(
      String org, String source, String label, WebhookSecret secret, AtomicLong lastMatch) {
    MultiGauge.Row<AtomicLong> gauge() {
      Tags tags = Tags.of("org", org, "source", source, "secret", label);
      return MultiGauge.Row.of(tags, lastMatch, millis -> millis.get() / 1e3);
    }
  }

  private record Entry(
      OrganisationConfig settings,
      Map<String, Provider> providers,
      Map<String, List<SecretUsage>> secrets,
      Optional<TokenBucket> bucket) {}

  /**
   * The maximum number of bytes that one request can make the gateway hash. The body is hashed once
   * per secret, so a source with many secrets gets a lower size limit.
   */
  private static final int MAX_HASHED_BYTES = 10 * Topics.MAX_BODY_BYTES;

  /**
   * A secret that arrived in a handshake. It is not used to verify deliveries, because anyone could
   * have sent it.
   */
  private record OfferedSecret(String org, String source, String value, Instant at) {}

  /**
   * How long an offered secret is shown. The time is short, because anyone who can reach the admin
   * port can read the secret.
   */
  private static final Duration OFFER_LIFETIME = Duration.ofMinutes(15);

  /** The most recently offered secret of each configured source. */
  private final Map<String, OfferedSecret> offers = new ConcurrentHashMap<>();

  private final GatewayMetrics metrics;
  private volatile Map<String, Entry> entries = Map.of();

  public OrganisationRegistry(
      Map<String, OrganisationConfig> organisations, GatewayMetrics metrics) {
    this.metrics = metrics;
    replace(organisations);
    metrics.refusalLog.configure(
        this::provider,
        text ->
            allSecrets().stream()
                .anyMatch(usage -> text.contains(usage.secret().value().reveal())));
  }

  /** Replaces all organisations at once. Unchanged secrets and rate limits keep their state. */
  public synchronized void replace(Map<String, OrganisationConfig> organisations) {
    Map<String, Entry> next = new TreeMap<>();
    organisations.forEach((org, settings) -> next.put(org, entry(org, settings)));
    entries = next;
    metrics.registerSecrets(allSecrets().stream().map(SecretUsage::gauge).toList());
    metrics.refusals.retain((org, source) -> provider(org, source).isPresent());
  }

  private Entry entry(String org, OrganisationConfig settings) {
    Map<String, List<SecretUsage>> secrets = new TreeMap<>();
    settings.secrets().forEach((source, list) -> secrets.put(source, usages(org, source, list)));
    Map<String, Provider> providers = new HashMap<>();
    secrets
        .keySet()
        .forEach(source -> providers.put(source, settings.provider(source).orElseThrow()));
    Entry previous = entries.get(org);
    return new Entry(
        settings,
        providers,
        secrets,
        previous != null && previous.settings().rateLimit().equals(settings.rateLimit())
            ? previous.bucket()
            : settings.rateLimit().map(limit -> new TokenBucket(limit, System::nanoTime)));
  }

  private List<SecretUsage> usages(String org, String source, List<WebhookSecret> secrets) {
    Map<Secret, AtomicLong> matches = new HashMap<>();
    secrets(org, source).forEach(usage -> matches.put(usage.secret().value(), usage.lastMatch()));
    List<SecretUsage> usages = new ArrayList<>();
    for (WebhookSecret secret : secrets) {
      String label = secret.name().orElse("#" + (usages.size() + 1));
      AtomicLong lastMatch = matches.computeIfAbsent(secret.value(), value -> new AtomicLong());
      usages.add(new SecretUsage(org, source, label, secret, lastMatch));
    }
    return usages;
  }

  private List<SecretUsage> secrets(String org, String source) {
    Entry entry = entries.get(org);
    return entry == null ? List.of() : entry.secrets().getOrDefault(source, List.of());
  }

  private List<SecretUsage> allSecrets() {
    return entries.values().stream()
        .flatMap(entry -> entry.secrets().values().stream())
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the provider of a configured source, even if all its secrets have expired. */
  public Optional<Provider> provider(String org, String source) {
    return Optional.ofNullable(entries.get(org)).map(entry -> entry.providers().get(source));
  }

  /** Returns whether any source has {@code hash} paths. */
  public boolean needsHashKey() {
    return entries.values().stream()
        .flatMap(entry -> entry.settings().sources().values().stream())
        .anyMatch(description -> !description.hash().isEmpty());
  }

  /** Returns the maximum size of a body: 25 MiB for up to 10 secrets, down to 1 MiB for 250. */
  public int maxBodyBytes(String org, String source) {
    int secrets = Math.max(1, secrets(org, source).size());
    return Math.min(Topics.MAX_BODY_BYTES, MAX_HASHED_BYTES / secrets);
  }

  /**
   * Checks the signature against every unexpired secret. It records all matches instead of stopping
   * at the first, because a sender may sign with two secrets.
   *
   * @return one of the matching secrets, or empty if none matches
   */
  Optional<Secret> verify(Provider provider, Delivery delivery) {
    Optional<Secret> match = Optional.empty();
    for (SecretUsage usage : secrets(delivery.org(), delivery.source())) {
      if (usage.secret().isValidAt(delivery.receivedAt())
          && provider.verifySignature(delivery, List.of(usage.secret().value()))) {
        usage.lastMatch().accumulateAndGet(delivery.receivedAt().toEpochMilli(), Math::max);
        metrics.refusals.recordValidSignature(delivery.org(), delivery.source());
        match = Optional.of(usage.secret().value());
      }
    }
    return match;
  }

  Optional<TokenBucket> rateLimit(String org) {
    return Optional.ofNullable(entries.get(org)).flatMap(Entry::bucket);
  }

  void offerSecret(Delivery handshake, String value) {
    offers.put(
        handshake.org() + "/" + handshake.source(),
        new OfferedSecret(handshake.org(), handshake.source(), value, handshake.receivedAt()));
  }

  /**
   * Describes the secrets that were recently offered in a handshake and are not configured yet. The
   * result includes their values.
   */
  public ArrayNode describeOfferedSecrets(Instant now) {
    offers
        .values()
        .removeIf(
            offer ->
                offer.at().plus(OFFER_LIFETIME).isBefore(now)
                    || secrets(offer.org(), offer.source()).stream()
                        .anyMatch(usage -> usage.secret().value().reveal().equals(offer.value())));
    ArrayNode descriptions = JsonNodeFactory.instance.arrayNode();
    for (OfferedSecret offer : offers.values()) {
      descriptions
          .addObject()
          .put("org", offer.org())
          .put("source", offer.source())
          .put("value", offer.value())
          .put("received_at", offer.at().toString());
    }
    return descriptions;
  }

  /** Describes each secret, without its value. */
  public ArrayNode describeSecrets(Instant now) {
    ArrayNode descriptions = JsonNodeFactory.instance.arrayNode();
    for (SecretUsage usage : allSecrets()) {
      long lastMatch = usage.lastMatch().get();
      Optional<Provider> provider = provider(usage.org(), usage.source());
      descriptions
          .addObject()
          .put("org", usage.org())
          .put("source", usage.source())
          .put("name", usage.label())
          .put("demo", PublicSecrets.isOfDemo(usage.secret()))
          .put("has_time", provider.flatMap(found -> found.description().time()).isPresent())
          .put(
              "retries_for_millis",
              provider.flatMap(RetryPeriods::of).map(Duration::toMillis).orElse(null))
          .put("until", usage.secret().until().map(Instant::toString).orElse(null))
          .put("expired", !usage.secret().isValidAt(now))
          .put("last_match", lastMatch == 0 ? null : Instant.ofEpochMilli(lastMatch).toString());
    }
    return descriptions;
  }
}
