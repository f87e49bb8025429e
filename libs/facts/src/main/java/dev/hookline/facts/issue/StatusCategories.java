package dev.hookline.facts.issue;

import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The category of each status of a project. An event names only the category of the status after a
 * change. Nothing else makes the facts of an issue depend on other issues.
 */
public record StatusCategories(Map<String, String> byStatus) {

  /** Takes each category from the newest transition of these issues that names it. */
  public static StatusCategories of(
      Collection<Issue> issues, Collection<IssueTransition> transitions) {
    Set<Long> ids = issues.stream().map(Issue::id).collect(Collectors.toSet());
    Map<String, String> byStatus = new HashMap<>(Map.of("open", "new", "closed", Resolution.DONE));
    transitions.stream()
        .filter(transition -> ids.contains(transition.issueId()))
        .filter(transition -> setsStatus(transition) && categoryOf(transition) != null)
        .sorted(IssueFacts.BY_TIME)
        .forEach(transition -> byStatus.put(transition.toId(), transition.toCategory()));
    return new StatusCategories(byStatus);
  }

  /**
   * Returns whether new transitions, or new versions of them, leave these categories as they are.
   */
  public boolean agreeWith(Collection<IssueTransition> transitions) {
    return transitions.stream()
        .filter(StatusCategories::setsStatus)
        .allMatch(move -> Objects.equals(byStatus.get(move.toId()), categoryOf(move)));
  }

  private static boolean setsStatus(IssueTransition transition) {
    return transition.field().equals("status")
        || transition.field().equals(IssueTransition.INITIAL_STATUS);
  }

  private static @Nullable String categoryOf(IssueTransition transition) {
    return Resolution.CATEGORIES.contains(transition.toCategory()) ? transition.toCategory() : null;
  }
}
