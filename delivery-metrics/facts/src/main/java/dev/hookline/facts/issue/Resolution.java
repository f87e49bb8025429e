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
 * Tells whether and when an issue was resolved, and whether its work was done.
 *
 * <p>The status decides, because a Jira workflow may never set a resolution, keep it when the issue
 * is reopened, or set it again when the issue is closed. A Jira issue is resolved when it enters a
 * done status from another category. The provider's date holds only if that change was not seen.
 *
 * @param history the issue's changes of status and resolution, oldest first
 */
record Resolution(Issue issue, List<IssueTransitionFact> history) {

  static final String DONE = "done";
  static final Set<String> CATEGORIES = Set.of("new", "indeterminate", DONE);

  /** Jira reads the clock separately for a change and for the resolution's date. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);

  /** Returns the category of the status. If the category is unknown, a resolution means done. */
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

  /** Returns when the issue entered the done statuses that it is in; null if that was not seen. */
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
      // A status that is excluded, such as Done, does not undo the resolution Cancelled.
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

  /** Types get renamed, so the name decides only without a level, as in Jira Data Center. */
  boolean isEpic() {
    Long level = issue.hierarchyLevel();
    return level == null
        ? Stream.of("Epic", "Initiative").anyMatch(issue.type()::equalsIgnoreCase)
        : level > 0;
  }

  /** Old Jira servers name no categories, but they take the resolution back. */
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

  /** Only Jira lets a company name its resolutions and statuses. */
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
