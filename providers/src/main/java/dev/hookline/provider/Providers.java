package dev.hookline.provider;

import dev.hookline.provider.alertmanager.AlertmanagerProvider;
import dev.hookline.provider.api.ApiProvider;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.flux.FluxProvider;
import dev.hookline.provider.git.GitProvider;
import dev.hookline.provider.gitea.GiteaProvider;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.gitlab.GitLabProvider;
import dev.hookline.provider.jira.JiraProvider;
import dev.hookline.provider.pagerduty.PagerDutyProvider;
import dev.hookline.provider.standardwebhooks.StandardWebhooksProvider;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The registry of providers. To add a provider, add it to the list in this class. */
public final class Providers {

  /**
   * The version of what the providers read from a payload. Raise it in a release whose objects
   * differ from those of the previous one, so that the upgrade rebuilds the stored objects.
   */
  public static final int VERSION = 3;

  /** The global parameter in which the job reports its {@link #VERSION}. */
  public static final String VERSION_PARAMETER = "providers-version";

  private static final Map<String, Provider> ALL =
      byName(
          new GitHubProvider(), //
          new GitLabProvider(),
          new GiteaProvider(),
          new JiraProvider(),
          new PagerDutyProvider(),
          new AlertmanagerProvider(),
          new StandardWebhooksProvider(),
          new FluxProvider(),
          new ApiProvider(),
          new GitProvider());

  private Providers() {}

  /**
   * Returns the built-in providers by name, without the custom sources. The map is unmodifiable.
   */
  public static Map<String, Provider> all() {
    return ALL;
  }

  /** Finds a built-in provider, or a custom source that Hookline ships, by its exact name. */
  public static Optional<Provider> find(String name) {
    return CustomSources.isCustom(name)
        ? Optional.ofNullable(CustomSources.shipped().get(name))
            .map(description -> new CustomProvider(name, description))
        : Optional.ofNullable(ALL.get(name));
  }

  /** Returns the credentials of all senders that have any, sorted by the names of their sources. */
  public static Map<String, Credentials> credentials() {
    Map<String, Credentials> bySource = new TreeMap<>(CustomSources.credentials());
    ALL.forEach(
        (name, provider) -> provider.credentials().ifPresent(list -> bySource.put(name, list)));
    return bySource;
  }

  /** Returns the names of the built-in providers, separated by commas, for error messages. */
  public static String names() {
    return String.join(", ", ALL.keySet());
  }

  private static Map<String, Provider> byName(Provider... providers) {
    Map<String, Provider> byName = new LinkedHashMap<>();
    for (Provider provider : providers) {
      byName.put(provider.name(), provider);
    }
    return Collections.unmodifiableMap(byName);
  }
}
