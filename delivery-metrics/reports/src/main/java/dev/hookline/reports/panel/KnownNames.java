package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.NearestName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Looks up the organisations, repositories, teams, services and accounts that occur in events.
 *
 * @param clickhouse reads the views
 */
public record KnownNames(ClickHouseClient clickhouse) {

  /** Names each repository as the facts do. Of several clones, the lowest id is used. */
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

  /** Returns the organisations that have an event. */
  public Set<String> organisations() {
    // Some events name no account and no repository, such as a ping or an incident.
    return names(
        Sql.of(
            """
        SELECT DISTINCT org FROM events_by_hour
        UNION DISTINCT SELECT DISTINCT org FROM accounts
        UNION DISTINCT SELECT DISTINCT org FROM repositories
        UNION DISTINCT SELECT DISTINCT org FROM deployment_reports
        """));
  }

  /** Returns the sources that have an event. */
  public Set<String> sources(String org) {
    return names(
        Sql.of("SELECT DISTINCT source FROM events_by_hour WHERE org = {org:String}")
            .bind("org", org));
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
    for (JsonNode row : clickhouse.query(Sql.of(REPOSITORIES).bind("org", org)).path("data")) {
      repositories.put(row.get("name").asText(), row.get("repo_id").asLong());
    }
    return repositories;
  }

  /** Returns each name that a repository or Jira project has had. */
  public Set<String> repositoryNames(String org) {
    return names(
        Sql.of("SELECT DISTINCT name FROM repositories WHERE org = {org:String}").bind("org", org));
  }

  /**
   * Returns the full name and the id of a repository.
   *
   * @param name may lack the owner if only one repository matches
   * @throws ParameterException if the name is unknown
   */
  Map.Entry<String, Long> repository(String org, String name) {
    Map<String, Long> ids = repositories(org);
    List<String> matches = ids.keySet().stream().filter(full -> full.endsWith("/" + name)).toList();
    String fullName =
        matches.size() == 1 && !ids.containsKey(name)
            ? matches.get(0)
            : validate("repo", name, ids.keySet());
    return Map.entry(fullName, ids.get(fullName));
  }

  /** Returns the teams that have members or own a service, and "no team" if there is any team. */
  public Set<String> teams(String org) {
    Set<String> teams = subjects(org, "team");
    if (!teams.isEmpty()) {
      teams.add(PanelFilter.NO_TEAM);
    }
    return teams;
  }

  /** Returns the teams with past or present members, as the provider or the catalog names them. */
  public Set<String> teamsWithMembers(String org) {
    return names(
        Sql.of("SELECT DISTINCT team FROM v_team_memberships WHERE org = {org:String}")
            .bind("org", org));
  }

  /** Returns the services that have a repository, a Jira project or a deployment. */
  public Set<String> services(String org) {
    return subjects(org, "service");
  }

  private Set<String> subjects(String org, String kind) {
    String query =
        "SELECT name FROM internal_subjects WHERE org = {org:String} AND kind = {kind:String}";
    return names(Sql.of(query).bind("org", org).bind("kind", kind));
  }

  /**
   * Returns each account by its logins and by id, such as {@code github:ada} and {@code github:7}.
   */
  public Set<String> accounts(String org) {
    String query =
        """
        SELECT concat(source, ':', arrayJoin([login, account_id])) FROM accounts WHERE org = {org:String}
        """;
    return names(Sql.of(query).bind("org", org));
  }

  /**
   * Validates that a name is known.
   *
   * @param parameter the parameter's name in the error message, such as {@code team}
   * @return the name
   * @throws ParameterException with the nearest known name if the name is unknown
   */
  public static String validate(String parameter, String name, Collection<String> known) {
    if (known.contains(name)) {
      return name;
    }
    boolean isShortList = known.size() > 1 && known.size() <= 12;
    String choices = isShortList ? " Known: " + String.join(", ", known) : "";
    String advice =
        NearestName.of(name, known)
            .map(nearest -> "did you mean " + nearest + "?" + choices)
            .orElse("there are none yet");
    throw new ParameterException("%s '%s' is unknown; %s".formatted(parameter, name, advice));
  }

  /** Runs a query that selects one column, and returns its sorted values. */
  public Set<String> names(Sql query) {
    Set<String> names = new TreeSet<>();
    clickhouse.query(query).path("data").forEach(row -> names.add(row.elements().next().asText()));
    return names;
  }
}
