package dev.hookline.facts;

import dev.hookline.facts.catalog.WorkingHours;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.incremental.Lookups;
import dev.hookline.facts.incremental.NameIndex;
import dev.hookline.facts.issue.IssueLinks;
import dev.hookline.facts.people.People;
import dev.hookline.model.Commit;
import dev.hookline.model.PullRequest;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current {@link People} and {@link ServiceDirectory} of an organisation. An update may
 * replace both, so long-lived code must get them from this holder each time.
 */
public final class OrganisationDirectory {
  private People people;
  private ServiceDirectory directory;

  public OrganisationDirectory(People people, ServiceDirectory directory) {
    this.people = people;
    this.directory = directory;
  }

  /**
   * Replaces the people and the service directory, and returns the names (such as logins and
   * repository names) that now resolve differently.
   */
  public Lookups update(People newPeople, ServiceDirectory newDirectory) {
    List<NameIndex<?>> earlier = indexes();
    people = newPeople;
    directory = newDirectory;
    return Lookups.changedBetween(earlier, indexes());
  }

  /** Returns the working hours of the first team that defines any, or else the organisation's. */
  WorkingHours hoursOf(List<String> teams) {
    return directory.catalog().workingHours().hoursOf(teams);
  }

  People people() {
    return people;
  }

  /** Returns the sorted keys of the issues that a pull request or a direct commit refers to. */
  List<String> issuesOf(String repository, @Nullable PullRequest request, List<Commit> commits) {
    return new IssueLinks(directory).of(repository, request, commits);
  }

  private List<NameIndex<?>> indexes() {
    return Stream.of(people.indexes(), directory.indexes(), directory.repositoryNames().indexes())
        .flatMap(List::stream)
        .toList();
  }
}
