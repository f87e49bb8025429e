package dev.hookline.gateway;

import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns about the secrets in conf/demo.yaml, which are public. */
final class PublicSecrets {

  private static final Logger LOG = LoggerFactory.getLogger(PublicSecrets.class);

  private static final Set<String> PUBLIC = Set.of("demo-github-secret", "demo-jira-secret");

  private PublicSecrets() {}

  /** Logs a warning for each source of an organisation that has a public secret. */
  static void warn(GatewayConfig config) {
    config
        .organisations()
        .forEach(
            (name, organisation) ->
                organisation
                    .secrets()
                    .forEach(
                        (source, secrets) -> {
                          if (secrets.stream().anyMatch(s -> PUBLIC.contains(s.value().reveal()))) {
                            LOG.warn(
                                "organisations.{}.secrets.{} has the demo's public secret:"
                                    + " anyone who can reach this port can sign deliveries",
                                name,
                                source);
                          }
                        }));
  }
}
