package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.NearestName;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks up the organisations, repositories, teams, services and accounts that occur in events.
 *
 * @param clickhouse reads the views
 */
public record KnownNames(ClickHouseClient clickhouse) {

  /** Names each repository as the facts do. Of several clones, the lowest id stands for all. */
  private static final String REPOSITORIES =
      """
      SELECT name, repo_id FROM (
          SELECT source, repo_id, name, version FROM repositories FINAL WHERE org = {org:String}
          ORDER BY version DESC, name DESC LIMIT 1 BY source, repo_id)
      WHERE source <> 'git' OR lowerUTF8(name) NOT IN (
          SELECT lowerUTF8(name) FROM repositories
          WHERE org = {org:String} AND source NOT IN ('git', 'jira'))
      ORDER BY if(source = 'git', repo_id, 0) DESC, version
      """;

  /** Organisations with an event. */
  public Set<String> organisations() {
    // Some events name no account and no repository, such as a ping or an incident.
    return column(
        Stream.of("events_by_hour", "accounts", "repositories", "deployment_reports")
            .map(table -> "SELECT DISTINCT org FROM " + table)
            .collect(Collectors.joining(" UNION DISTINCT ")),
        "");
  }

  /**
   * Returns the only organisation, as the default for {@code org}.
   *
   * @throws ParameterException if there is not exactly one
   */
  public String onlyOrganisation() {
    Set<String> known = organisations();
    if (known.size() != 1) {
      throw new ParameterException(
          known.isEmpty()
              ? "org has no default, as there are no events yet; docs/connect/providers.md shows how"
                  + " to send them"
              : "org is missing; choose one of " + String.join(", ", known));
    }
    return known.iterator().next();
  }

  /**
   * Maps repository names and Jira project keys to their ids. If two share a name, the newer wins.
   * A clone is not listed if a provider's repository has, or had, its name.
   */
  public Map<String, Long> repositories(String org) {
    Map<String, Long> repositories = new TreeMap<>();
    for (JsonNode row : rows(REPOSITORIES, org)) {
      repositories.put(row.get("name").asText(), row.get("repo_id").asLong());
    }
    return repositories;
  }

  /** Teams, as the provider or the catalog names them. */
  public Set<String> teams(String org) {
    return column("SELECT DISTINCT team FROM v_team_memberships WHERE org = {org:String}", org);
  }

  /** Services of a repository or a Jira project, and those with a deployment. */
  public Set<String> services(String org) {
    return column(
        "SELECT DISTINCT service FROM v_deployments WHERE org = {org:String} AND service <> ''"
            + " UNION DISTINCT SELECT service FROM v_services WHERE org = {org:String}",
        org);
  }

  /** Accounts such as {@code github:octocat} and {@code github:583231}. */
  public Set<String> accounts(String org) {
    return column(
        "SELECT concat(source, ':', arrayJoin([login, account_id])) FROM v_accounts"
            + " WHERE org = {org:String}",
        org);
  }

  /**
   * Validates that a name is known.
   *
   * @param parameter the parameter's name in the error message, such as {@code team}
   * @return the name
   * @throws ParameterException with the nearest known name if this one is unknown
   */
  public static String validate(String parameter, String name, Collection<String> known) {
    if (known.contains(name)) {
      return name;
    }
    throw new ParameterException(
        parameter
            + " '"
            + name
            + "' is unknown"
            + NearestName.of(name, known)
                .map(near -> "; did you mean " + near + "?" + others(known))
                .orElse("; there are none yet"));
  }

  private static String others(Collection<String> known) {
    return known.size() > 1 && known.size() <= 12 ? " Known: " + String.join(", ", known) : "";
  }

  private Set<String> column(String sql, String org) {
    Set<String> names = new TreeSet<>();
    rows(sql, org).forEach(row -> names.add(row.elements().next().asText()));
    return names;
  }

  private JsonNode rows(String sql, String org) {
    return clickhouse.query(sql, Map.of("org", org)).path("data");
  }
}
