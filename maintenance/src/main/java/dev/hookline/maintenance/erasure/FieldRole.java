package dev.hookline.maintenance.erasure;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The kind of value that a column or a JSON string holds. It decides whether a word in the value is
 * taken to refer to a person.
 */
enum FieldRole {
  /** A login or a name. */
  PERSON,
  /** The id of an account. In Jira Data Center the id can be the login. */
  ACCOUNT_ID,
  /**
   * A provider's id of an object. It is treated like {@link #TEXT}, except that an erased number,
   * such as a phone number, is not replaced in it.
   */
  OBJECT_ID,
  /**
   * A name that never belongs to a person: a JSON key, an AI assistant, an organisation or a time
   * zone.
   */
  RESERVED,
  /** Any other text. */
  TEXT;

  private static final Pattern PERSON_COLUMN =
      Pattern.compile("(.*_)?(logins?|username|author|person|email)");
  private static final Pattern ACCOUNT_COLUMN =
      Pattern.compile("(account|actor|assignee|author|person|pusher|reviewer)_ids?");

  private static final Set<String> OBJECT_ID_COLUMNS = Set.of("entity_id", "from_id", "to_id");

  private static final Pattern PERSON_KEY =
      Pattern.compile("(.*_)?(login|username)|(user|login)_name|displayName|nickname|accountId");
  private static final Pattern PERSON_OBJECT =
      Pattern.compile(
          "(user|author|updateAuthor|committer|pusher|tagger|sender|owner|actor|agent|member|creator|reporter|assignee|reviewer)s?");
  private static final Pattern TIME_ZONE_KEY = Pattern.compile("(?i)time_?zone");
  private static final Set<String> NAME_KEYS = Set.of("name", "full_name", "key", "summary");
  private static final Set<String> LISTS_OF_PEOPLE = Set.of("teams", "bots", "agents");

  static FieldRole ofColumn(String name) {
    if (PERSON_COLUMN.matcher(name).matches()) {
      return PERSON;
    } else if (OBJECT_ID_COLUMNS.contains(name)) {
      return OBJECT_ID;
    } else if (name.equals("assistant")) {
      return RESERVED;
    }
    return ACCOUNT_COLUMN.matcher(name).matches() ? ACCOUNT_ID : TEXT;
  }

  /**
   * Returns the role of a JSON string.
   *
   * @param path the keys that lead to the string, the outermost first
   */
  static FieldRole ofJsonValue(List<String> path) {
    if (path.isEmpty()) {
      return TEXT;
    }
    String key = path.get(path.size() - 1);
    String parent = path.size() > 1 ? path.get(path.size() - 2) : "";
    boolean isPerson =
        PERSON_KEY.matcher(key).matches()
            || (NAME_KEYS.contains(key) && PERSON_OBJECT.matcher(parent).matches())
            || (path.size() <= 2 && LISTS_OF_PEOPLE.contains(path.get(0)));
    if (isPerson) {
      return PERSON;
    }
    return TIME_ZONE_KEY.matcher(key).matches() ? RESERVED : TEXT;
  }

  /**
   * Returns the role of the keys of the JSON object at this path. Keys are {@link #RESERVED},
   * except in the top-level {@code people}, {@code teams} and {@code services} objects, whose keys
   * are names that users chose.
   */
  static FieldRole ofJsonKeys(List<String> path) {
    return switch (path.size() == 1 ? path.get(0) : "") {
      case "people" -> PERSON;
      case "teams", "services" -> TEXT;
      default -> RESERVED;
    };
  }
}
