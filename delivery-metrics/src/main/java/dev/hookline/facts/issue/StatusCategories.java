package dev.hookline.facts.issue;

import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maps each status of a project to its category: {@code new}, {@code indeterminate} (in progress)
 * or {@code done}. A transition reports the category of its new status but not of its old one, so
 * the map is collected from the transitions of all issues. This is the only way in which one
 * issue's facts depend on other issues.
 */
public record StatusCategories(Map<String, String> byStatus) {

  /** Builds the map from the newest transition into each status, ignoring deleted issues. */
  public static StatusCategories of(
      Collection<Issue> issues, Collection<IssueTransition> transitions) {
    Set<Long> ids = idsOfExisting(issues);
    Map<String, String> byStatus = new HashMap<>(Map.of("open", "new", "closed", Resolution.DONE));
    transitions.stream()
        .filter(transition -> ids.contains(transition.issueId()))
        .filter(transition -> setsStatus(transition) && categoryOf(transition) != null)
        .sorted(IssueFacts.BY_TIME)
        .forEach(transition -> byStatus.put(transition.toId(), transition.toCategory()));
    return new StatusCategories(byStatus);
  }

  /**
   * Returns whether the given changed issues leave this map of status categories unchanged. If not,
   * the map must be rebuilt. Pass all transitions of those issues.
   */
  public boolean agreeWith(Collection<Issue> issues, Collection<IssueTransition> transitions) {
    Set<Long> ids = idsOfExisting(issues);
    return transitions.stream()
        .filter(StatusCategories::setsStatus)
        .allMatch(
            move ->
                ids.contains(move.issueId())
                    && Objects.equals(byStatus.get(move.toId()), categoryOf(move)));
  }

  /**
   * Returns the total seconds that an issue spent in progress before it was resolved. Returns null
   * if it is still open, was never in progress, or a transition is missing from its history.
   * Missing transitions within the {@code new} or the {@code done} category are tolerated.
   */
  @Nullable Long secondsInProgress(
      List<IssueTransition> oldestFirst, @Nullable Instant resolvedAt) {
    if (resolvedAt == null) {
      return null;
    }
    long seconds = 0;
    String status = "";
    long since = 0;
    for (IssueTransition move :
        oldestFirst.stream().filter(StatusCategories::setsStatus).toList()) {
      long at = Math.min(move.at().getEpochSecond(), resolvedAt.getEpochSecond());
      boolean stayedInBacklog = (status.isEmpty() || isNew(status)) && isNew(move.fromId());
      boolean stayedDone = isDone(status) && isDone(move.fromId());
      if (!status.equals(move.fromId()) && !stayedInBacklog && !stayedDone) {
        return null;
      }
      if (isInProgress(status)) {
        seconds += at - since;
      }
      status = move.toId();
      since = at;
    }
    return seconds == 0 || isNew(status) || isInProgress(status) ? null : seconds;
  }

  private boolean isNew(String status) {
    return "new".equals(byStatus.get(status));
  }

  private boolean isDone(String status) {
    return Resolution.DONE.equals(byStatus.get(status));
  }

  private boolean isInProgress(String status) {
    return "indeterminate".equals(byStatus.get(status));
  }

  private static Set<Long> idsOfExisting(Collection<Issue> issues) {
    return issues.stream()
        .filter(issue -> !issue.deleted())
        .map(Issue::id)
        .collect(Collectors.toSet());
  }

  private static boolean setsStatus(IssueTransition transition) {
    return transition.field().equals("status")
        || transition.field().equals(IssueTransition.INITIAL_STATUS);
  }

  private static @Nullable String categoryOf(IssueTransition transition) {
    return Resolution.CATEGORIES.contains(transition.toCategory()) ? transition.toCategory() : null;
  }
}
