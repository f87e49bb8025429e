package dev.hookline.provider.jira;

import dev.hookline.provider.Actor;
import dev.hookline.provider.EntityRule;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.NormalizedEvent.Subject;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Reads Jira's payloads. For unknown event types it reads only the common fields. */
final class JiraPayloads {
  /** The field with the action, which old Jira Server payloads lack. */
  private static final String ACTION = "issue_event_type_name";

  private static final List<String> PROJECT_IDS =
      List.of("issue.fields.project.id", "project.id", "version.projectId");
  private static final List<String> PROJECT_KEYS =
      List.of("issue.fields.project.key", "project.key");

  private static final Map<String, String> MAIN_OBJECTS =
      Map.of("jira:issue_created", "issue", "jira:issue_updated", "issue");

  private static final PathTree COMMON_FIELDS = treeOf("");
  private static final Map<String, PathTree> FIELDS_BY_TYPE =
      JiraEntities.TABLE.rules().stream()
          .map(EntityRule::eventType)
          .collect(Collectors.toMap(type -> type, JiraPayloads::treeOf));

  private JiraPayloads() {}

  static PathTree requiredFields(String eventType) {
    return FIELDS_BY_TYPE.getOrDefault(eventType, COMMON_FIELDS);
  }

  static Optional<String> mainObject(String eventType) {
    return Optional.ofNullable(MAIN_OBJECTS.get(eventType));
  }

  static ExtractedEvent extract(String eventType, Fields fields) {
    Actor user = JiraAccounts.first(fields, actorPaths(eventType));
    return new ExtractedEvent(
        new Subject(
            fields.string(ACTION),
            projectId(fields),
            projectKey(fields),
            user,
            JiraEntities.read(eventType, fields)),
        JiraEventTimes.TABLE.read(eventType, timeCondition(eventType, fields), fields),
        JiraCredits.read(eventType, user, fields));
  }

  private static String timeCondition(String eventType, Fields fields) {
    return JiraCredits.isResolved(eventType, fields) ? JiraEventTimes.RESOLVED : "";
  }

  /**
   * Returns the paths at which to look for the user who caused the event, in order of preference.
   * For example, Jira Cloud's comment events have an {@code author} but no {@code user}. The list
   * is empty for events such as {@code user_created}, whose {@code user} is the affected account.
   */
  private static List<String> actorPaths(String eventType) {
    int end = eventType.indexOf('_');
    String kind = end < 0 ? "" : eventType.substring(0, end);
    boolean created = eventType.endsWith("_created");
    return switch (kind) {
      case "comment", "worklog" ->
          created
              ? List.of("user", kind + ".author")
              : List.of("user", kind + ".updateAuthor", kind + ".author");
      case "attachment" -> List.of("user", "attachment.author");
      case "user" -> List.of();
      default -> List.of("user");
    };
  }

  private static long projectId(Fields fields) {
    return PROJECT_IDS.stream()
        .map(fields::number)
        .filter(OptionalLong::isPresent)
        .mapToLong(OptionalLong::getAsLong)
        .findFirst()
        .orElse(0);
  }

  private static String projectKey(Fields fields) {
    return PROJECT_KEYS.stream()
        .map(fields::string)
        .filter(key -> !key.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static PathTree treeOf(String eventType) {
    List<String> paths = new ArrayList<>(List.of(ACTION, JiraEntities.COMMENT_SELF));
    paths.addAll(PROJECT_IDS);
    paths.addAll(PROJECT_KEYS);
    actorPaths(eventType).forEach(user -> paths.addAll(JiraAccounts.paths(user)));
    JiraAccounts.OF_ISSUE.forEach(user -> paths.addAll(JiraAccounts.paths(user)));
    Optional.ofNullable(MAIN_OBJECTS.get(eventType)).ifPresent(paths::add);
    paths.addAll(JiraEventTimes.TABLE.paths(eventType));
    paths.addAll(JiraEntities.TABLE.paths(eventType));
    paths.addAll(JiraKeys.paths(eventType));
    if (JiraIssues.hasIssue(eventType)) {
      paths.addAll(JiraIssues.PATHS);
    }
    PathTree tree = JiraChangelog.withItems(PathTree.of(paths));
    return JiraIssues.hasIssue(eventType) ? JiraIssues.withComponents(tree) : tree;
  }
}
