package dev.hookline.facts.issue;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.row.IssueFact;
import dev.hookline.facts.row.IssueTransitionFact;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fact rows about the issues of one repository or project.
 *
 * @param issues sorted by id
 * @param transitions sorted by issue and time
 */
public record IssueFacts(List<IssueFact> issues, List<IssueTransitionFact> transitions) {

  static final Comparator<IssueTransition> BY_TIME =
      Comparator.comparing(IssueTransition::at)
          .thenComparing(IssueTransition::fromId)
          .thenComparing(IssueTransition::toId)
          .thenComparing(IssueTransition::field)
          .thenComparingLong(IssueTransition::issueId);

  private record Stay(String valueId, Instant since) {}

  /**
   * Computes the fact rows for the issues of one repository or Jira project, skipping deleted
   * issues.
   *
   * @param project the newest name of the repository or project; empty if it is not known
   * @param transitions the issues' transitions, including those from before an issue moved to this
   *     project. Transitions of other issues are ignored.
   */
  public static IssueFacts compute(
      Catalog catalog,
      String project,
      Collection<Issue> issues,
      Collection<IssueTransition> transitions) {
    return compute(
        catalog,
        project,
        issues,
        transitions,
        StatusCategories.of(issues, transitions),
        /* isArchived= */ false);
  }

  /**
   * Computes the rows for a subset of a project's issues, using status categories that were derived
   * from the whole project.
   */
  public static IssueFacts compute(
      Catalog catalog,
      String project,
      Collection<Issue> issues,
      Collection<IssueTransition> transitions,
      StatusCategories categories,
      boolean isArchived) {
    Map<Long, List<IssueTransition>> transitionsByIssue =
        transitions.stream()
            .sorted(BY_TIME)
            .collect(Collectors.groupingBy(IssueTransition::issueId));
    List<IssueFact> issueRows = new ArrayList<>();
    List<IssueTransitionFact> transitionRows = new ArrayList<>();
    for (Issue issue : issues.stream().sorted(Comparator.comparingLong(Issue::id)).toList()) {
      if (!issue.deleted()) {
        String key = keyOf(issue, project);
        List<IssueTransition> ownTransitions =
            transitionsByIssue.getOrDefault(issue.id(), List.of());
        List<IssueTransitionFact> history =
            history(issue, key, ownTransitions, categories.byStatus());
        String parentKey = parentKey(issue, ownTransitions);
        transitionRows.addAll(history);
        Resolution resolution = new Resolution(issue, history);
        Long cycleSeconds = categories.secondsInProgress(ownTransitions, resolution.resolvedAt());
        issueRows.add(row(resolution, cycleSeconds, key, parentKey, project, catalog, isArchived));
      }
    }
    return new IssueFacts(List.copyOf(issueRows), List.copyOf(transitionRows));
  }

  private static List<IssueTransitionFact> history(
      Issue issue,
      String key,
      List<IssueTransition> transitions,
      Map<String, String> categoryByStatus) {
    Map<String, Stay> stayByField = firstStays(issue, transitions);
    List<IssueTransitionFact> rows = new ArrayList<>();
    for (IssueTransition transition : transitions) {
      boolean isStatus = transition.field().equals("status");
      if (!isStatus && !transition.field().equals("resolution")) {
        continue;
      }
      Stay stay = stayByField.put(transition.field(), new Stay(transition.toId(), transition.at()));
      Long staySeconds =
          stay != null && stay.valueId().equals(transition.fromId())
              ? seconds(stay.since(), transition.at())
              : null;
      rows.add(
          new IssueTransitionFact(
              issue.origin().org(),
              issue.origin().source(),
              key,
              issue.id(),
              transition.at(),
              transition.field(),
              orNull(transition.fromId()),
              orNull(transition.toId()),
              orNull(transition.fromName()),
              orNull(transition.toName()),
              isStatus ? categoryByStatus.get(transition.fromId()) : null,
              isStatus ? orNull(transition.toCategory()) : null,
              staySeconds == null ? 0 : staySeconds,
              staySeconds));
    }
    return rows;
  }

  /**
   * Returns the values that an issue's {@code status} and {@code resolution} fields had at its
   * creation, keyed by field name. If no event reports them, the map has only the status {@code
   * open}, which is how an issue starts on a git host such as GitHub.
   */
  private static Map<String, Stay> firstStays(Issue issue, List<IssueTransition> transitions) {
    Map<String, Stay> stays = new HashMap<>(Map.of("status", new Stay("open", issue.createdAt())));
    for (IssueTransition transition : transitions) {
      if (transition.field().equals(IssueTransition.INITIAL_STATUS)) {
        stays.put("status", new Stay(transition.toId(), issue.createdAt()));
        stays.put("resolution", new Stay("", issue.createdAt()));
      }
    }
    return stays;
  }

  /**
   * Returns the key of the issue's parent, or else of the epic that it was last linked to; empty if
   * it has neither.
   */
  private static String parentKey(Issue issue, List<IssueTransition> transitions) {
    String epic = "";
    for (IssueTransition transition : transitions) {
      if (transition.field().equals(IssueTransition.EPIC_LINK)) {
        epic = transition.toName();
      }
    }
    return issue.parentKey().isEmpty() ? epic : issue.parentKey();
  }

  private static IssueFact row(
      Resolution resolution,
      @Nullable Long cycleSeconds,
      String key,
      String parentKey,
      String project,
      Catalog catalog,
      boolean isArchived) {
    Issue issue = resolution.issue();
    Instant resolvedAt = resolution.resolvedAt();
    String whyNot = resolution.whyNot(catalog.issues().dropped());
    if (isArchived && !resolution.category().equals(Resolution.DONE)) {
      whyNot = "repository archived";
    }
    return new IssueFact(
        issue.origin().org(),
        issue.origin().source(),
        key,
        issue.id(),
        issue.repoId(),
        project,
        issue.title(),
        orNull(issue.type()),
        isBug(issue, catalog),
        issue.isSubtask(),
        resolution.isEpic(),
        orNull(parentKey),
        orNull(issue.parentTitle()),
        orNull(issue.priority()),
        issue.status(),
        resolution.category(),
        issue.labels(),
        issue.createdAt(),
        issue.dueAt(),
        resolvedAt,
        resolution.reopenCount(),
        resolvedAt == null || whyNot != null ? null : seconds(issue.createdAt(), resolvedAt),
        whyNot != null ? null : cycleSeconds,
        orNull(issue.assigneeId()),
        orNull(issue.namedDeployment()),
        issue.url(),
        whyNot);
  }

  private static boolean isBug(Issue issue, Catalog catalog) {
    List<String> words = new ArrayList<>(issue.labels());
    // A label may have a scope, as in kind/bug, type::bug and "type: bug".
    for (String label : issue.labels()) {
      words.add(
          label.substring(Math.max(label.lastIndexOf('/'), label.lastIndexOf(':')) + 1).strip());
    }
    if (!issue.type().isEmpty()) {
      words.add(issue.type());
    }
    return catalog.issues().bugs().matchesAny(words);
  }

  private static long seconds(Instant from, Instant to) {
    return to.getEpochSecond() - from.getEpochSecond();
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  /** Returns an issue's key, such as {@code SHOP-12} in Jira or {@code acme/shop#12} on GitHub. */
  public static String keyOf(Issue issue, String project) {
    return issue.issueKey().startsWith("#") ? project + issue.issueKey() : issue.issueKey();
  }
}
