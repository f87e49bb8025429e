package dev.hookline.metrics.cli;

import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.panels.ConfiguredSourceReader;
import dev.hookline.panels.ParameterException;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.panel.PanelFilter;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/** The filter options of {@code panel}, {@code explain} and {@code report}. */
final class FilterOptions {

  static final String PERIOD_HELP =
      "Group by day, week, month, quarter or year. The default depends on the length of the range.";

  @Option(names = "--org", description = "The organisation. Optional if there is only one.")
  private String org = "";

  @Option(
      names = "--repo",
      description = "A repository, such as acme/shop, or the key of a Jira project.")
  private String repo = "";

  @Option(names = "--team", defaultValue = "", description = "A team.")
  private String team;

  @Option(
      names = "--service",
      description =
          "A service that is named in the catalog or through the API, or the name of a"
              + " repository.")
  private String service = "";

  @Option(
      names = "--from",
      paramLabel = "DATE",
      description =
          "The start of the range: a date such as 2026-03-02, or a duration before now"
              + " such as 7d. Default: 90d.")
  private String from = "";

  @Option(
      names = "--to",
      paramLabel = "DATE",
      description =
          "The end of the range (exclusive): a date, or a duration before now. Default: now.")
  private String to = "";

  @Option(
      names = "--tz",
      paramLabel = "ZONE",
      defaultValue = "UTC",
      description = "Time zone, such as Europe/Berlin. Default: ${DEFAULT-VALUE}.")
  private String tz;

  /**
   * Validates the options and returns the filter. A given organisation, repository, team or service
   * must be known to Hookline.
   *
   * @param period the grouping period, such as {@code week}; empty for the default
   * @param parameters the names of the SQL parameters that the filtered query accepts. For example,
   *     {@code --team} is refused unless {@code team} is among them.
   * @throws HooklineException if an option is invalid
   */
  PanelFilter load(Installation installation, String period, Set<String> parameters) {
    requireSupported("--repo", repo, parameters.contains("repo_id"));
    requireSupported("--team", team, parameters.contains("team"));
    requireSupported("--service", service, parameters.contains("service"));
    return parse(
        installation,
        Map.of(
            "org", org, "repo", repo, "team", team, "service", service, "from", from, "to", to,
            "period", period, "tz", tz));
  }

  /**
   * Validates a map from option names to values, and returns the filter. The map must contain the
   * key {@code org}, whose value may be empty.
   */
  static PanelFilter parse(Installation installation, Map<String, String> options) {
    NameLookup names = new NameLookup(installation.analyst());
    try {
      if (!options.get("org").isEmpty()) {
        validateOrg(options.get("org"), names.organisations(), installation);
      }
      return PanelFilter.parse(options, names, Instant.now());
    } catch (ParameterException e) {
      throw HooklineException.error("--" + e.getMessage(), e);
    }
  }

  private static void validateOrg(String org, Set<String> withEvents, Installation installation) {
    if (!withEvents.contains(org)
        && new ConfiguredSourceReader(installation.firstAdmin()).read().containsKey(org)) {
      throw HooklineException.error(
          "no event of '%s' has arrived yet; 'hookline catalog suggest --org %s'"
                  .formatted(org, org)
              + " shows how to send one");
    }
    ParameterException.requireKnown("org", org, withEvents);
  }

  private static void requireSupported(String option, String value, boolean supported) {
    if (!value.isEmpty() && !supported) {
      throw HooklineException.error(
          option + ": these numbers are only about the whole organisation; leave it out");
    }
  }
}
