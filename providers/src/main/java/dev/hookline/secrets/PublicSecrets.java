package dev.hookline.secrets;

import dev.hookline.config.SettingException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Detects the demo's webhook secrets, which anyone can read in {@code conf/demo.yaml}. */
public final class PublicSecrets {

  private static final Set<String> PUBLIC =
      Set.of("demo-github-secret", "demo-jira-secret", "demo-git-secret");

  private PublicSecrets() {}

  static boolean contains(WebhookSecret secret) {
    return PUBLIC.contains(secret.value().reveal());
  }

  /**
   * Returns whether a secret is one of the demo's publicly known secrets, or the private secret
   * that replaces them.
   */
  public static boolean isOfDemo(WebhookSecret secret) {
    return contains(secret) || secret.name().equals(Optional.of(ConnectedSecrets.DEMO_NAME));
  }

  /**
   * Throws a {@link SettingException} if an organisation uses one of the demo's publicly known
   * secrets.
   */
  public static void reject(Map<String, OrganisationConfig> organisations) {
    List<String> settings = find(organisations);
    if (!settings.isEmpty()) {
      throw new SettingException(
          settings.get(0),
          "has the demo's public secret, so anyone could sign deliveries; set your own"
              + " (openssl rand -hex 32), or 'demo: true' for a trial");
    }
  }

  /**
   * Returns the sorted names of the settings that hold one of the demo's publicly known secrets.
   */
  public static List<String> find(Map<String, OrganisationConfig> organisations) {
    List<String> settings = new ArrayList<>();
    for (var organisation : organisations.entrySet()) {
      for (var source : organisation.getValue().secrets().entrySet()) {
        if (source.getValue().stream().anyMatch(PublicSecrets::contains)) {
          settings.add("organisations." + organisation.getKey() + ".secrets." + source.getKey());
        }
      }
    }
    Collections.sort(settings);
    return settings;
  }
}
