package dev.hookline.metrics.cli.catalog;

import dev.hookline.config.NearestName;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.setup.CatalogDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds names in a catalog that no event mentions. Such names are probably misspelt. */
public final class CatalogCheck {

  private final List<String> warnings = new ArrayList<>();

  private CatalogCheck() {}

  /**
   * Returns a warning for each account, repository, project or team in the catalog that no event
   * mentions. A warning suggests a similar known name if there is one.
   */
  public static List<String> warnings(CatalogDocument document, NameLookup names) {
    CatalogCheck checker = new CatalogCheck();
    Catalog catalog = document.catalog();
    String org = document.organisation();
    checker.checkName("organisation", org, names.organisations());
    Set<String> repositories = names.repositoryNames(org);
    Set<String> accounts = names.accounts(org);
    for (int i = 0; i < catalog.deployments().size(); i++) {
      String repository = catalog.deployments().get(i).repository();
      checker.checkName("deployments[" + i + "].repository", repository, repositories);
    }
    for (Catalog.Service service : catalog.services()) {
      String path = "services." + service.name();
      checker.checkName(path + ".repository", service.repository(), repositories);
      checker.checkName(path + ".project", service.project(), repositories);
      Catalog.DeployedFrom from = service.deployedFrom();
      if (from != null) {
        checker.checkName(path + ".deployed_from.repository", from.repository(), repositories);
      }
    }
    catalog
        .people()
        .forEach(
            (name, personAccounts) ->
                checker.checkNames("people." + name, personAccounts, accounts));
    Set<String> teams = names.teamsWithMembers(org);
    catalog
        .teams()
        .forEach(
            (name, members) -> {
              // If no team is known yet, the catalog is the only source of teams.
              if (!teams.isEmpty()) {
                checker.checkName("teams." + name, name, teams);
              }
              List<String> accountMembers =
                  members.stream().filter(member -> !catalog.people().containsKey(member)).toList();
              checker.checkNames("teams." + name, accountMembers, accounts);
            });
    checker.checkTeamNames(catalog, teams);
    return checker.warnings;
  }

  /**
   * Checks that the teams named under {@code services} and {@code working_hours} exist. The
   * comparison is case-sensitive, because {@code Payments} and {@code payments} would be two teams.
   */
  private void checkTeamNames(Catalog catalog, Set<String> teamsWithMembers) {
    Set<String> known = new TreeSet<>(teamsWithMembers);
    known.addAll(catalog.teams().keySet());
    for (Catalog.Service service : catalog.services()) {
      checkTeamName("services." + service.name() + ".team", service.team(), known);
    }
    for (String team : new TreeSet<>(catalog.workingHours().teams().keySet())) {
      checkTeamName("working_hours.teams", team, known);
    }
  }

  private void checkTeamName(String path, String team, Set<String> known) {
    if (!team.isEmpty() && !known.contains(team)) {
      String nearest =
          NearestName.of(team, known).map(name -> "write " + name + ", or ").orElse("");
      warnings.add(
          "%s: no member of '%s' is known; %slist its members under teams"
              .formatted(path, team, nearest));
    }
  }

  private void checkNames(String path, Collection<String> names, Collection<String> known) {
    names.forEach(name -> checkName(path, name, known));
  }

  private void checkName(String path, String name, Collection<String> known) {
    if (!name.isEmpty() && known.stream().noneMatch(name::equalsIgnoreCase)) {
      warnings.add(
          path
              + ": no event mentions '"
              + name
              + "'"
              + NearestName.of(name, known).map(near -> "; the nearest one is " + near).orElse(""));
    }
  }
}
