package dev.hookline.simulator.acme;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fixed properties of a service.
 *
 * @param repository the name of the repository, which equals the service's name unless the service
 *     is in a monorepo
 * @param jiraProject null if the team uses GitHub's issues
 * @param language the extension of the service's files
 * @param deployHours the median number of working hours from a merge to the deployment
 * @param parts the names of the service's components, which appear in ticket titles
 */
record ServiceProfile(
    String name,
    String repository,
    String team,
    @Nullable String jiraProject,
    String language,
    double tasksPerWeek,
    int deployHours,
    List<String> parts) {

  /**
   * Parses a line that lists the fields of this record in order, such as {@code cart shop sales -
   * go 2.5 3: list, form}. A dash means no Jira project.
   */
  static ServiceProfile parse(String line) {
    String[] halves = line.split(": ", 2);
    String[] cells = halves[0].split(" ", -1);
    return new ServiceProfile(
        cells[0],
        cells[1],
        cells[2],
        cells[3].equals("-") ? null : cells[3],
        cells[4],
        Double.parseDouble(cells[5]),
        Integer.parseInt(cells[6]),
        List.of(halves[1].split(", ", -1)));
  }

  boolean isInMonorepo() {
    return !repository.equals(name);
  }

  /** Returns the path of the source file for a part of the service, such as its refund API. */
  String file(String part) {
    String directory = isInMonorepo() ? "apps/" + name + "/" : "src/";
    return directory + WorkTopic.slug(part) + "." + language;
  }
}
