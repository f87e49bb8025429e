package dev.hookline.reports.panel;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.ParameterException;
import dev.hookline.panels.TimeRange;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The parameters of a panel query.
 *
 * @param repo the repository's name, or empty for all repositories
 * @param repoId the repository's id, or 0 for all repositories
 * @param team empty for all teams; {@link #NO_TEAM} selects the rows without a team
 * @param service empty for all services
 */
public record PanelFilter(
    String org, String repo, long repoId, String team, String service, TimeRange range) {

  /** The value of the team filter that selects the rows without a team. */
  public static final String NO_TEAM = "no team";

  /** Returns a filter for a whole organisation in UTC. */
  public static PanelFilter of(String org, Instant from, Instant to) {
    return new PanelFilter(org, "", 0, "", "", TimeRange.of(from, to));
  }

  /**
   * Parses a filter from user input.
   *
   * @param input {@code org}, {@code repo}, {@code team}, {@code service} and the keys of {@link
   *     TimeRange#parse}, each optional
   * @throws ParameterException if a value is invalid. An unknown organisation is valid and has no
   *     data
   */
  public static PanelFilter parse(Map<String, String> input, NameLookup names, Instant now) {
    Map<String, String> values = new HashMap<>(input);
    values.values().removeIf(String::isEmpty);
    TimeRange range = TimeRange.parse(values, now);
    String org = values.containsKey("org") ? values.get("org") : names.onlyOrganisation();
    Map.Entry<String, Long> repo =
        values.containsKey("repo") ? names.repository(org, values.get("repo")) : Map.entry("", 0L);
    String team = values.getOrDefault("team", "");
    if (!team.isEmpty() && !team.equals(NO_TEAM)) {
      ParameterException.requireKnown("team", team, names.teams(org));
    }
    String service = values.getOrDefault("service", "");
    if (!service.isEmpty()) {
      ParameterException.requireKnown("service", service, names.services(org));
    }
    return new PanelFilter(org, repo.getKey(), repo.getValue(), team, service, range);
  }

  /**
   * Returns a copy without the repository, team and service filters that a query does not support.
   *
   * @param parameters the names of the parameters that the query uses
   */
  PanelFilter reducedTo(Set<String> parameters) {
    boolean byRepo = parameters.contains("repo_id");
    return new PanelFilter(
        org,
        byRepo ? repo : "",
        byRepo ? repoId : 0,
        parameters.contains("team") ? team : "",
        parameters.contains("service") ? service : "",
        range);
  }

  /**
   * Returns a copy with longer chart periods (such as weeks instead of days) if the time range
   * would otherwise have more than {@code max} of them.
   */
  PanelFilter withMaxPeriods(int max) {
    return new PanelFilter(org, repo, repoId, team, service, range.withMaxPeriods(max));
  }

  /** Returns the start of the range, inclusive. */
  public Instant from() {
    return range.from();
  }

  /** Returns the end of the range, exclusive. */
  public Instant to() {
    return range.to();
  }

  /** Returns the time zone in which days begin. */
  public ZoneId zone() {
    return range.zone();
  }

  /** Binds this filter to the parameters of a panel's or an explanation's query. */
  public Sql bind(String query) {
    return range
        .bind(query)
        .bind("org", org)
        .bind("repo_id", repoId)
        .bind("team", team)
        .bind("service", service);
  }

  /**
   * Describes this filter in one line, such as {@code acme, team core, 22 Dec 2025 to 20 Mar 2026
   * (UTC)}.
   */
  @Override
  public String toString() {
    String scope =
        org
            + (repo.isEmpty() ? "" : ", " + repo)
            + (team.isEmpty() ? "" : (team.equals(NO_TEAM) ? ", " : ", team ") + team)
            + (service.isEmpty() ? "" : ", service " + service);
    return scope + ", " + range;
  }
}
