package dev.hookline.gateway;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.contract.ContentHash;
import dev.hookline.gateway.GatewayConfig.Organisation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds what {@code hookline connect} has stored to the organisations of the gateway's file. */
public final class ConnectedSecrets {

  /** The name of a secret that replaces a public one. */
  public static final String DEMO_NAME = "private-demo";

  private ConnectedSecrets() {}

  /** Returns the public name of a connection's secret, as {@code /settings} lists it. */
  public static String nameOf(Secret secret) {
    return "connect-" + ContentHash.of(secret.bytes()).substring(0, 8);
  }

  /** Returns the settings with the store's connections, and without public secrets. */
  static GatewayConfig addTo(GatewayConfig file, ConnectionStore store) {
    return new GatewayConfig(
        file.listen(),
        file.admin(),
        file.allowedHosts(),
        file.demo(),
        file.durability(),
        file.outbox(),
        file.kafka(),
        file.redis(),
        file.limits(),
        addTo(file.organisations(), store));
  }

  /** Returns the organisations with the store's connections, whose secrets come first. */
  public static Map<String, Organisation> addTo(
      Map<String, Organisation> organisations, ConnectionStore store) {
    Map<String, Organisation> all = new HashMap<>(organisations);
    // Listed first: the demo's secret is written before any connection.
    List<ConnectionStore.Key> keys = store.keys();
    store
        .demoSecret()
        .ifPresent(secret -> all.replaceAll((name, org) -> withoutPublicSecrets(org, secret)));
    for (ConnectionStore.Key key : keys) {
      Organisation before =
          all.getOrDefault(key.org(), new Organisation(Map.of(), Optional.empty()));
      List<WebhookSecret> list = new ArrayList<>();
      for (Secret secret : store.webhook(key).map(hook -> hook.secrets()).orElse(List.of())) {
        list.add(new WebhookSecret(secret, Optional.of(nameOf(secret)), Optional.empty()));
      }
      before.secrets().getOrDefault(key.source(), List.of()).stream()
          .filter(secret -> !list.contains(secret))
          .forEach(list::add);
      Map<String, List<WebhookSecret>> secrets = new HashMap<>(before.secrets());
      secrets.put(key.source(), list);
      all.put(key.org(), new Organisation(secrets, before.rateLimit()));
    }
    return all;
  }

  /** A connected gateway may have a public address. The demo keeps working, with another secret. */
  private static Organisation withoutPublicSecrets(Organisation org, Secret replacement) {
    WebhookSecret named = new WebhookSecret(replacement, Optional.of(DEMO_NAME), Optional.empty());
    Map<String, List<WebhookSecret>> secrets = new HashMap<>(org.secrets());
    secrets.replaceAll(
        (source, list) ->
            list.stream()
                .map(secret -> PublicSecrets.contains(secret) ? named : secret)
                .distinct()
                .toList());
    return new Organisation(secrets, org.rateLimit());
  }
}
