package dev.hookline.worker;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.gitlab.GitLabProvider;
import dev.hookline.reconciler.api.ApiConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the settings from which a worker before 0.4.0 took a provider. Without a warning, an
 * upgrade would silently end the recovery of missed deliveries.
 *
 * @param org empty if the settings name no organisation
 * @param providers the providers that have such settings
 */
record RemovedSettings(Optional<String> org, List<String> providers) {
  static RemovedSettings find(WorkerConfig config, Map<String, String> environment) {
    ApiConfig apis = loadApis(config.reconcile().apis(), environment);
    boolean hasGitHubAccess = apis.github().token().or(apis.github()::appKey).isPresent();
    List<String> providers = new ArrayList<>();
    if ((apis.org().isPresent() && hasGitHubAccess)
        || config.imports().secret().isPresent()
        || isSet("HOOKLINE_IMPORT_SECRET", environment)) {
      providers.add(GitHubProvider.NAME);
    }
    if ((apis.org().isPresent() && apis.gitlab().token().isPresent())
        || config.reconcile().gitlabSecret().isPresent()
        || isSet("HOOKLINE_RECONCILE_GITLAB_SECRET", environment)) {
      providers.add(GitLabProvider.NAME);
    }
    return new RemovedSettings(apis.org(), providers);
  }

  /** The file belongs to the commands, so the worker also starts if it is missing or invalid. */
  private static ApiConfig loadApis(Path file, Map<String, String> environment) {
    try {
      return Settings.load(file, ApiConfig.class, environment);
    } catch (SettingException e) {
      return Settings.of(ApiConfig.class, Map.of());
    }
  }

  private static boolean isSet(String variable, Map<String, String> environment) {
    return !environment.getOrDefault(variable, "").isEmpty()
        || !environment.getOrDefault(variable + "_FILE", "").isEmpty();
  }

  /** Returns whether the settings name this organisation, or none. */
  boolean covers(String name) {
    return org.map(name::equals).orElse(true);
  }

  /** Names each provider that lacks a connection. The text is empty if all are connected. */
  String warning(Set<ConnectionStore.Key> connections) {
    List<String> unconnected = new ArrayList<>(providers);
    for (ConnectionStore.Key key : connections) {
      if (covers(key.org())) {
        unconnected.remove(key.source());
      }
    }
    if (unconnected.isEmpty()) {
      return "";
    }
    return "missed deliveries of %s are not recovered: since 0.4.0, the worker takes no provider from variables or apis.yaml; to keep your webhook, see docs/connect/providers.md#write-a-connection-by-hand; for a new one, run 'hookline connect %s ORG --url URL'"
        .formatted(String.join(" and ", unconnected), unconnected.get(0));
  }
}
