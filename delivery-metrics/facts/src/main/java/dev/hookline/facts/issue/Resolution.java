package dev.hookline.facts.issue;

import dev.hookline.facts.catalog.Patterns;
import dev.hookline.facts.row.IssueTransitionFact;
import dev.hookline.model.Issue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether and when an issue was resolved, and whether its work was done or dropped.
 *
 * <p>The status decides rather than Jira's resolution field, because a workflow may never set that
 * field, keep it when the issue is reopened, or set it again when the issue is closed. A Jira issue
 * is resolved when it moves into the done category. The provider's resolution date is used only if
 * that transition was not seen.
 *
 * @param history the issue's changes of status and resolution, oldest first
 */
record Resolution(Issue issue, List<IssueTransitionFact> history) {

  static final String DONE = "done";
  static final Set<String> CATEGORIES = Set.of("new", "indeterminate", DONE);

  /**
   * The tolerance for treating a status change and the resolution date as the same moment. Jira
   * reads the clock separately for each.
   */
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);

  /**
   * Returns the category of the issue's status. If the category is unknown, an issue with a
   * resolution counts as done.
   */
  String category() {
    boolean hasResolution = !issue.closeReason().isEmpty() || issue.resolvedAt() != null;
    return hasResolution && !CATEGORIES.contains(issue.category()) ? DONE : issue.category();
  }

  /** Returns when the issue was resolved last; null if it is open, or the time is unknown. */
  @Nullable Instant resolvedAt() {
    if (!category().equals(DONE)) {
      return null;
    }
    Instant reportedAt = issue.resolvedAt();
    if (reportedAt == null) {
      Instant doneAt = lastTime(step -> isDone(step.toCategory()) && !isDone(step.fromCategory()));
      return doneAt != null ? doneAt : lastTime(step -> isResolution(step) && step.toId() != null);
    }
    Instant enteredAt = doneSince();
    if (enteredAt == null || !isJira()) {
      return reportedAt;
    }
    boolean isSameTime =
        Duration.between(enteredAt, reportedAt).abs().compareTo(CLOCK_TOLERANCE) <= 0;
    return isSameTime ? reportedAt : enteredAt;
  }

  /**
   * Returns when the issue last moved from an open status into the done category; null if that
   * transition was not seen.
   */
  private @Nullable Instant doneSince() {
    Instant enteredAt = null;
    for (IssueTransitionFact step : history) {
      boolean staysDone = isDone(step.fromCategory()) && isDone(step.toCategory());
      if (!isResolution(step) && !staysDone) {
        enteredAt = isOpen(step.fromCategory()) && isDone(step.toCategory()) ? step.at() : null;
      }
    }
    return enteredAt;
  }

  /** Returns why the metrics of issues leave the issue out; null if they count it. */
  @Nullable String whyNot(Patterns dropped) {
    if (category().equals(DONE)) {
      if (issue.closeReason().equals("duplicate")) {
        return "closed as duplicate";
      }
      // Match each word separately, so that an excluded status such as Done does not override a
      // resolution such as Cancelled.
      boolean isDropped = companyWords().stream().anyMatch(dropped::matches);
      if (issue.closeReason().equals("not_planned") || isDropped) {
        return "closed as not planned";
      }
    }
    if (isEpic()) {
      return "holds other issues";
    }
    return issue.isSubtask() ? "sub-task" : null;
  }

  /**
   * Returns whether the issue is an epic or a higher-level container. Types can be renamed, so the
   * type's name is used only if there is no hierarchy level, as in Jira Data Center.
   */
  boolean isEpic() {
    Long level = issue.hierarchyLevel();
    return level == null
        ? Stream.of("Epic", "Initiative").anyMatch(issue.type()::equalsIgnoreCase)
        : level > 0;
  }

  /**
   * Returns how often the issue was reopened. Old Jira servers send no status categories, so the
   * times that the resolution was cleared are counted too, and the higher count is used.
   */
  long reopenCount() {
    long byStatus =
        history.stream()
            .filter(step -> isDone(step.fromCategory()) && isOpen(step.toCategory()))
            .count();
    long byResolution =
        history.stream()
            .filter(step -> isResolution(step) && step.fromId() != null && step.toId() == null)
            .count();
    return Math.max(byStatus, byResolution);
  }

  /**
   * Returns the names of the issue's resolution and status, for matching against the catalog. The
   * list is empty except for Jira, the only provider where these names are customisable.
   */
  private List<String> companyWords() {
    return isJira()
        ? Stream.of(issue.resolution(), issue.status()).filter(word -> !word.isEmpty()).toList()
        : List.of();
  }

  private boolean isJira() {
    return issue.origin().source().equals("jira");
  }

  private @Nullable Instant lastTime(Predicate<IssueTransitionFact> condition) {
    return history.stream()
        .filter(condition)
        .map(IssueTransitionFact::at)
        .max(Instant::compareTo)
        .orElse(null);
  }

  private static boolean isResolution(IssueTransitionFact step) {
    return step.field().equals("resolution");
  }

  private static boolean isDone(@Nullable String category) {
    return DONE.equals(category);
  }

  private static boolean isOpen(@Nullable String category) {
    return category != null && CATEGORIES.contains(category) && !isDone(category);
  }
}
