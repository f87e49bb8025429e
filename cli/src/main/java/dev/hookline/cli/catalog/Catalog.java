package dev.hookline.cli.catalog;

import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An organisation's catalog file. docs/guides/catalog.md describes it.
 *
 * @param organisation the name used in the URL of its webhooks
 * @param deployments what counts as a deployment; GitHub's deployment statuses if there are none
 * @param production production environments; if there are none, those that the provider marks, and
 *     names such as production, prod-eu and live
 * @param incidents which issues are incidents
 * @param services by name
 * @param people persons with several accounts, by name
 * @param teams members of each team: names of people, or accounts
 * @param agents logins of coding agents, beside the well-known ones
 * @param bots accounts of bots, beside those that the provider marks
 */
public record Catalog(
    @Setting(example = "acme") String organisation,
    List<Deployment> deployments,
    List<String> production,
    Incidents incidents,
    Map<String, Service> services,
    Map<String, List<String>> people,
    Map<String, List<String>> teams,
    List<String> agents,
    List<String> bots) {

  /**
   * One kind of deployment.
   *
   * @param by {@code deployment_status}, {@code workflow} or {@code release}
   * @param name the workflow name
   * @param environment the environment that it deploys to, if the events do not say
   */
  public record Deployment(
      @Setting(example = "workflow") String by,
      Optional<String> name,
      Optional<String> environment) {

    private static final List<String> KINDS = List.of("deployment_status", "workflow", "release");

    /**
     * Validates the kind.
     *
     * @throws SettingException if it is unknown, or a workflow has no name
     */
    public Deployment {
      if (!KINDS.contains(by)) {
        throw new SettingException(
            "by", "must be one of " + String.join(", ", KINDS) + "; got '" + by + "'");
      }
      if (by.equals("workflow") && name.isEmpty()) {
        throw new SettingException("name", "is missing; set it to the name of the workflow");
      }
    }
  }

  /**
   * Issues that are incidents. Without either, those with a label or type called incident.
   *
   * @param labels any of these labels
   * @param types or any of these types
   */
  public record Incidents(List<String> labels, List<String> types) {}

  /**
   * A service.
   *
   * @param repository its repository, such as {@code acme/shop}
   * @param path its directory; without it the whole repository
   * @param environment the only one that counts for it
   * @param project its Jira project, for incidents
   */
  public record Service(
      @Setting(example = "acme/shop") String repository,
      Optional<String> path,
      Optional<String> environment,
      Optional<String> project) {}
}
