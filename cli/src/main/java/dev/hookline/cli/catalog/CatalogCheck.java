package dev.hookline.cli.catalog;

import dev.hookline.config.NearestName;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.reports.panel.KnownNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Finds names in a catalog that no event mentions: probably they are misspelt. */
public final class CatalogCheck {

  private final List<String> warnings = new ArrayList<>();

  private CatalogCheck() {}

  /**
   * Compares a catalog with the events.
   *
   * @return a line for each unknown account, repository, project or team, with the nearest known
   *     name
   */
  public static List<String> warnings(CatalogDocument document, KnownNames names) {
    CatalogCheck check = new CatalogCheck();
    Catalog catalog = document.catalog();
    String org = document.organisation();
    check.name("organisation", org, names.organisations());
    Set<String> repositories = names.repositories(org).keySet();
    Set<String> accounts = names.accounts(org);
    for (int i = 0; i < catalog.deployments().size(); i++) {
      String repository = catalog.deployments().get(i).repository();
      check.name("deployments[" + i + "].repository", repository, repositories);
    }
    for (Catalog.Service service : catalog.services()) {
      String path = "services." + service.name();
      check.name(path + ".repository", service.repository(), repositories);
      check.name(path + ".project", service.project(), repositories);
      Catalog.DeployedFrom from = service.deployedFrom();
      if (from != null) {
        check.name(path + ".deployed_from.repository", from.repository(), repositories);
      }
    }
    catalog.people().forEach((name, list) -> check.names("people." + name, list, accounts));
    Set<String> teams = names.teams(org);
    catalog
        .teams()
        .forEach(
            (name, members) -> {
              // a team may be known by the catalog alone
              if (!teams.isEmpty()) {
                check.name("teams." + name, name, teams);
              }
              List<String> others =
                  members.stream().filter(member -> !catalog.people().containsKey(member)).toList();
              check.names("teams." + name, others, accounts);
            });
    return check.warnings;
  }

  private void names(String path, Collection<String> names, Collection<String> known) {
    names.forEach(name -> name(path, name, known));
  }

  private void name(String path, String name, Collection<String> known) {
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
