package dev.hookline.gateway;

import dev.hookline.config.SettingException;
import dev.hookline.gateway.GatewayConfig.Organisation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the secrets of conf/demo.yaml, which are public. */
final class PublicSecrets {

  private static final Logger LOG = LoggerFactory.getLogger(PublicSecrets.class);

  private static final Set<String> PUBLIC =
      Set.of("demo-github-secret", "demo-jira-secret", "demo-git-secret");

  private PublicSecrets() {}

  static boolean contains(WebhookSecret secret) {
    return PUBLIC.contains(secret.value().reveal());
  }

  /** Throws a {@link SettingException} if an organisation has a public secret. */
  static void reject(Map<String, Organisation> organisations) {
    List<String> settings = find(organisations);
    if (!settings.isEmpty()) {
      throw new SettingException(
          settings.get(0),
          "has the demo's public secret, so anyone could sign deliveries; set your own"
              + " (openssl rand -hex 32), or 'demo: true' for a trial");
    }
  }

  /** Logs a warning for each source of an organisation that has a public secret. */
  static void warn(GatewayConfig config) {
    for (String setting : find(config.organisations())) {
      LOG.warn(
          "{} has the demo's public secret: anyone who can reach this port can sign deliveries",
          setting);
    }
  }

  /** Sorted, because a reload compares two errors. */
  private static List<String> find(Map<String, Organisation> organisations) {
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
