package dev.hookline.secrets;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of an organisation whose webhooks the gateway accepts.
 *
 * @param secrets the webhook secrets by source name; a delivery may be signed with any secret of
 *     its source
 * @param sources the descriptions of custom sources, by name. If Hookline ships a description of
 *     the same name, the two are combined by {@link CustomSources#resolve}.
 * @param rateLimit empty if there is no limit
 */
public record OrganisationConfig(
    @Setting(min = "1") Map<String, List<WebhookSecret>> secrets,
    Map<String, SourceDescription> sources,
    Optional<RateLimit> rateLimit) {

  /**
   * The maximum number of secrets for one source. It is high because PagerDuty generates a secret
   * for each webhook subscription.
   */
  private static final int MAX_SECRETS = 250;

  public OrganisationConfig {
    sources.forEach(OrganisationConfig::validateSource);
    secrets.forEach((source, list) -> validate(source, provider(sources, source), list));
  }

  /** Creates an organisation without descriptions of custom sources. */
  public OrganisationConfig(
      Map<String, List<WebhookSecret>> secrets, Optional<RateLimit> rateLimit) {
    this(secrets, Map.of(), rateLimit);
  }

  public OrganisationConfig withSecrets(Map<String, List<WebhookSecret>> newSecrets) {
    return new OrganisationConfig(newSecrets, sources, rateLimit);
  }

  /**
   * Returns the provider of a source, even if no secret is configured for it; empty for an unknown
   * name.
   */
  public Optional<Provider> provider(String source) {
    return provider(sources, source);
  }

  private static Optional<Provider> provider(Map<String, SourceDescription> sources, String name) {
    return sources.containsKey(name)
        ? Optional.of(new CustomProvider(name, CustomSources.resolve(name, sources.get(name))))
        : Providers.find(name);
  }

  private static void validateSource(String name, SourceDescription description) {
    if (!CustomSources.isCustom(name) || !EventIdentity.isSource(name)) {
      throw new SettingException(
          "sources." + name,
          "must be renamed: 'custom-' and up to 25 of a-z, 0-9 and -, such as custom-billing");
    }
    try {
      var unused = CustomSources.resolve(name, description);
    } catch (SettingException e) {
      throw e.withParent("sources." + name);
    }
  }

  private static void validate(
      String source, Optional<Provider> found, List<WebhookSecret> secrets) {
    // Shorten the key for error messages, because YAML makes the secret part of the key if the
    // space is missing, as in {github:secret}.
    String setting = "secrets." + source.replaceFirst("(?s)[^\\w-].*", "…");
    Provider provider =
        found.orElseThrow(() -> new SettingException(setting, "is unknown; " + knownSources()));
    if (secrets.isEmpty() || secrets.size() > MAX_SECRETS) {
      throw new SettingException(setting, "must hold 1 to " + MAX_SECRETS + " secrets");
    }
    Set<String> names = new HashSet<>();
    for (int i = 0; i < secrets.size(); i++) {
      WebhookSecret secret = secrets.get(i);
      Optional<String> error = provider.validateSecret(secret.value());
      if (error.isPresent()) {
        throw new SettingException(setting + "[" + i + "]", error.get());
      }
      if (secret.name().isPresent() && !names.add(secret.name().get())) {
        throw new SettingException(setting + "[" + i + "].name", "is used twice; change one");
      }
    }
  }

  /** Returns the part of an "unknown source" error message that lists the known sources. */
  public static String knownSources() {
    return "known: %s, %s. Describe any other sender under the organisation's 'sources', or with 'hookline connect custom' (docs/connect/custom-sources.md)"
        .formatted(Providers.names(), String.join(", ", CustomSources.shipped().keySet()));
  }

  /**
   * Returns a source's secrets that have not expired at that time; empty for an unconfigured
   * source.
   */
  public List<Secret> secrets(String source, Instant time) {
    return secrets.getOrDefault(source, List.of()).stream()
        .filter(secret -> secret.isValidAt(time))
        .map(WebhookSecret::value)
        .toList();
  }

  /**
   * A rate limit, applied as a token bucket.
   *
   * @param perSecond the average number of deliveries per second
   * @param burst the bucket's capacity
   */
  public record RateLimit(
      @Setting(min = "0.001", max = "1000000") double perSecond,
      @Setting(min = "1", max = "1000000") int burst) {}
}
