package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.issue.IssueFacts;
import dev.hookline.facts.issue.StatusCategories;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Loads the issues and transitions of issue scopes. An issue that has moved to another project
 * takes all its transitions along.
 */
final class IssueScopeLoader {

  /** Some or all issues of one project, with their transitions. */
  record Project(List<Issue> issues, List<IssueTransition> transitions) {
    ScopeComputation computation(
        Scope scope, OrganisationPlanner.Context context, StatusCategories categories) {
      String name = context.router().nameOf(scope.repository());
      boolean isArchived = context.router().isArchived(scope.repository());
      return facts -> {
        IssueFacts rows =
            IssueFacts.compute(
                context.catalog(), name, issues, transitions, categories, isArchived);
        rows.issues().forEach(facts);
        rows.transitions().forEach(facts);
      };
    }
  }

  private IssueScopeLoader() {}

  /**
   * Loads the issues in the given scopes, with their transitions.
   *
   * @param issueIds an SQL condition that selects which of these issues to load
   */
  static Map<Scope, Project> load(ObjectReader reader, List<Scope> scopes, Sql issueIds) {
    Sql condition =
        Conditions.and(
            Conditions.repositories(scopes.stream().map(Scope::repository).toList()), issueIds);
    Map<RepositoryKey, List<Issue>> issuesByProject = reader.byRepository(Issue.class, condition);
    Map<List<?>, List<IssueTransition>> histories =
        reader.read(IssueTransition.class, transitionsOf(reader, condition)).stream()
            .collect(
                Collectors.groupingBy(move -> List.of(move.origin().source(), move.issueId())));
    Map<Scope, Project> projects = new HashMap<>();
    for (Scope scope : scopes) {
      List<Issue> issues = issuesByProject.getOrDefault(scope.repository(), List.of());
      List<IssueTransition> transitions = new ArrayList<>();
      for (Issue issue : issues) {
        transitions.addAll(
            histories.getOrDefault(List.of(issue.origin().source(), issue.id()), List.of()));
      }
      projects.put(scope, new Project(issues, transitions));
    }
    return projects;
  }

  /** Turns an SQL condition on issues into a condition that selects their transitions. */
  static Sql transitionsOf(ObjectReader reader, Sql issues) {
    return Conditions.format(
        "(source, issue_id) IN (%s)", reader.select("source, id", Issue.class, issues));
  }
}
