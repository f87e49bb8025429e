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
 * <p>A Jira issue is resolved when its status moves into the {@code done} category, and the
 * resolution date is only a fallback. Jira's resolution field is unreliable, because a workflow may
 * never set it, keep it when the issue is reopened, or set it again when the issue is closed.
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
   * Returns the category of the issue's status: {@code new}, {@code indeterminate} or {@code done}.
   * If the category is unknown, an issue with a resolution counts as {@code done}.
   */
  String category() {
    boolean hasResolution = !issue.closeReason().isEmpty() || issue.resolvedAt() != null;
    return hasResolution && !CATEGORIES.contains(issue.category()) ? DONE : issue.category();
  }

  /** Returns when the issue was last resolved; null if it is open, or the time is unknown. */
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
   * Returns when the issue last moved from an open status into the {@code done} category; null if
   * that transition was not seen.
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

  /**
   * Returns why the issue metrics leave this issue out, such as {@code sub-task}; null if the issue
   * counts.
   */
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
   * Returns how often the issue was reopened. This is the number of moves from a done status to an
   * open status, or the number of times that the resolution was cleared, whichever is higher. The
   * second count is needed for old Jira servers, which send no status categories.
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
   * Returns the names of the issue's resolution and status, for matching against the catalog's
   * {@code issues.dropped}. The list is empty for providers other than Jira, where these names
   * cannot be customised.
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
