package dev.hookline.worker;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.provider.gitea.GiteaProvider;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.gitlab.GitLabProvider;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A connection with access to its provider's API.
 *
 * @param api one of the records of {@link ApiConfig}
 * @param secret signs what the worker sends to the gateway
 * @param connectedAt empty if the connection is made of variables, which never schedule an import
 */
record ApiConnection(
    ConnectionStore.Key key,
    Record api,
    Optional<Secret> secret,
    boolean hasWebhook,
    Optional<Instant> connectedAt) {

  private static final Map<String, Class<? extends Record>> API_TYPES =
      Map.of(
          GitHubProvider.NAME, ApiConfig.GitHub.class,
          GitLabProvider.NAME, ApiConfig.GitLab.class,
          GiteaProvider.NAME, ApiConfig.Gitea.class);

  /** Reads a connection's file; empty if it gives no access to an API. */
  static Optional<ApiConnection> ofFile(ConnectionStore store, ConnectionStore.Key key) {
    Optional<Record> api =
        Optional.ofNullable(API_TYPES.get(key.source()))
            .flatMap(type -> store.read(key, "api", type));
    if (api.isEmpty()) {
      return Optional.empty();
    }
    ConnectionStore.Webhook webhook = store.webhook(key).orElseThrow();
    Optional<Secret> secret = Optional.of(webhook.secrets().get(0));
    Optional<Instant> connectedAt = Optional.of(store.connectedAt(key));
    return Optional.of(
        new ApiConnection(key, api.get(), secret, webhook.url().isPresent(), connectedAt));
  }

  /** Makes the connections of {@code apis.yaml}, and reports each task that lacks a setting. */
  static List<ApiConnection> ofVariables(
      WorkerConfig config, ApiConfig apis, BiConsumer<String, String> reportOff) {
    List<ApiConnection> connections = new ArrayList<>();
    ApiConfig.GitHub github = apis.github();
    if (apis.org().isEmpty() || (github.token().isEmpty() && github.appKey().isEmpty())) {
      reportOff.accept("reconcile", "needs 'hookline connect', or HOOKLINE_ORG and a token");
    } else {
      connections.add(of(apis, GitHubProvider.NAME, github, config.imports().secret()));
      if (config.imports().secret().isEmpty()) {
        reportOff.accept("parents", "imports.secret is not set");
      }
    }
    if (apis.gitlab().token().isPresent()) {
      Optional<Secret> secret = config.reconcile().gitlabSecret();
      if (apis.org().isEmpty() || secret.isEmpty()) {
        reportOff.accept("reconcile-gitlab", "HOOKLINE_ORG or reconcile.gitlabSecret is not set");
      } else {
        connections.add(of(apis, GitLabProvider.NAME, apis.gitlab(), secret));
      }
    }
    return connections;
  }

  private static ApiConnection of(
      ApiConfig apis, String source, Record api, Optional<Secret> secret) {
    ConnectionStore.Key key = new ConnectionStore.Key(apis.org().orElseThrow(), source);
    return new ApiConnection(key, api, secret, /* hasWebhook= */ true, Optional.empty());
  }
}
