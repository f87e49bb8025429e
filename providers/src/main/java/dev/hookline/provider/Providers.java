package dev.hookline.provider;

import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.gitlab.GitLabProvider;
import dev.hookline.provider.jira.JiraProvider;
import dev.hookline.provider.pagerduty.PagerDutyProvider;
import dev.hookline.provider.standardwebhooks.StandardWebhooksProvider;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The providers that Hookline knows. A new one is a line here. */
public final class Providers {

  private static final Map<String, Provider> ALL =
      byName(
          new GitHubProvider(), //
          new GitLabProvider(),
          new JiraProvider(),
          new PagerDutyProvider(),
          new StandardWebhooksProvider());

  private Providers() {}

  /**
   * All of them.
   *
   * @return by name, in the order of the list; unmodifiable
   */
  public static Map<String, Provider> all() {
    return ALL;
  }

  /**
   * Finds a provider.
   *
   * @param name case-sensitive
   * @return empty when no provider has that name; {@link #names} says which there are
   */
  public static Optional<Provider> find(String name) {
    return Optional.ofNullable(ALL.get(name));
  }

  /**
   * The names, for a message about one that is unknown.
   *
   * @return such as {@code github, jira}
   */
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
