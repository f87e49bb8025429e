package dev.hookline.secrets;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An organisation in the gateway's settings. Its webhooks are accepted.
 *
 * @param secrets by source; a delivery may be signed with any secret of its source
 * @param rateLimit empty: no limit
 */
public record OrganisationConfig(
    @Setting(min = "1") Map<String, List<WebhookSecret>> secrets, Optional<RateLimit> rateLimit) {

  /** PagerDuty generates a secret for each subscription. */
  private static final int MAX_SECRETS = 250;

  /** Validates the sources and their secrets. */
  public OrganisationConfig {
    secrets.forEach(OrganisationConfig::validate);
  }

  private static void validate(String source, List<WebhookSecret> secrets) {
    // In {github:secret}, without a space, YAML makes the secret part of the key.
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
      Optional<String> error = provider.validateSecret(secret.value());
      if (error.isPresent()) {
        throw new SettingException(setting + "[" + i + "]", error.get());
      }
      if (secret.name().isPresent() && !names.add(secret.name().get())) {
        throw new SettingException(setting + "[" + i + "].name", "is used twice; change one");
      }
    }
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
