package dev.hookline.provider.jira;

import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads Jira's user objects. The user's id is {@code accountId} in Jira Cloud, and {@code key} in
 * Data Center and Server. {@code name} can change, so it serves as the id only if both are missing.
 */
final class JiraAccounts {

  /** Jira Cloud's id for a deleted user. */
  private static final String DELETED_USER_ID = "unknown";

  /** The paths at which an issue names users. */
  static final List<String> OF_ISSUE =
      List.of("issue.fields.assignee", "issue.fields.reporter", JiraCredits.CREATOR);

  private JiraAccounts() {}

  /**
   * Returns the users of an issue, and in Jira Cloud also those in its changelog. The changelog of
   * Data Center, whose users have a {@code name}, has only their display names, which are not their
   * logins there.
   */
  static List<Actor> named(Fields fields) {
    List<Actor> users = new ArrayList<>();
    OF_ISSUE.forEach(user -> users.add(first(fields, List.of(user))));
    if (name(fields, "user").isEmpty()) {
      for (Fields item : JiraChangelog.changesOfUsers(fields)) {
        for (String side : List.of("from", "to")) {
          users.add(new Actor(item.id(side), item.string(side + "String"), ActorKind.HUMAN));
        }
      }
      users.removeIf(user -> user.id().equals(DELETED_USER_ID));
    }
    return users;
  }

  /** Returns the fields to read from a user object. */
  static List<String> paths(String user) {
    return Stream.concat(
            Stream.of(user),
            Stream.of("accountId", "accountType", "key", "name", "displayName")
                .map(field -> user + "." + field))
        .toList();
  }

  /**
   * Returns the first user found at the given paths.
   *
   * @return {@link Actor#GHOST} if the paths hold only null, {@link Actor#NONE} if they are absent
   */
  static Actor first(Fields fields, List<String> users) {
    Actor found = Actor.NONE;
    for (String user : users) {
      JsonValue.Kind kind = fields.kind(user);
      if (kind == JsonValue.Kind.OBJECT) {
        return ofObject(fields, user);
      }
      found = kind == JsonValue.Kind.NULL ? Actor.GHOST : found;
    }
    return found;
  }

  private static Actor ofObject(Fields fields, String user) {
    String id =
        firstNonEmpty(fields.id(user + ".accountId"), fields.id(user + ".key"), name(fields, user));
    String login = firstNonEmpty(name(fields, user), fields.string(user + ".displayName"));
    if (id.isEmpty() || id.equals(DELETED_USER_ID)) {
      return new Actor("", login, ActorKind.GHOST);
    }
    boolean bot =
        fields.string(user + ".accountType").equals("app") || name(fields, user).endsWith("[bot]");
    return new Actor(id, login, bot ? ActorKind.BOT : ActorKind.HUMAN);
  }

  private static String name(Fields fields, String user) {
    return fields.id(user + ".name");
  }

  private static String firstNonEmpty(String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).findFirst().orElse("");
  }
}
