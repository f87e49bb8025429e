package dev.hookline.maintenance.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Strings that one place of a payload gives for one person: an account, the author of a commit, or
 * a trailer. All are normalized.
 */
record Signature(List<String> logins, List<String> names, List<String> addresses) {

  private static final Pattern TRAILER =
      Pattern.compile("(?i)-by: {0,8}+([^<\r\n]{1,160})<([^<>\\s]{3,254})>");

  /** The ids of Jira that say nothing about a person. Older ones are the first login. */
  private static final Pattern OPAQUE_JIRA_ID =
      Pattern.compile("(?i)jirauser\\d+|\\d+|[0-9a-f-]{24,}|.*:.*");

  static boolean isOpaqueJiraId(String id) {
    return OPAQUE_JIRA_ID.matcher(id).matches();
  }

  /** Passes each signature within a payload. */
  static void findAll(JsonNode node, String name, Consumer<Signature> reader) {
    if (node.isTextual()) {
      TRAILER
          .matcher(node.asText())
          .results()
          .forEach(
              found ->
                  reader.accept(
                      new Signature(List.of(), clean(found.group(1)), clean(found.group(2)))));
    } else if (node.isArray()) {
      node.forEach(element -> findAll(element, name, reader));
    } else if (node.isObject()) {
      reader.accept(of(node, name));
      node.forEachEntry((key, value) -> findAll(value, key, reader));
    }
  }

  private static Signature of(JsonNode object, String name) {
    List<String> addresses = texts(object, "email", "emailAddress");
    if (object.has("user_username") || object.has("user_name")) {
      // GitLab's push, whose other fields are not about its user.
      return new Signature(
          texts(object, "user_username"), texts(object, "user_name"), texts(object, "user_email"));
    } else if (object.has("displayName")) {
      return new Signature(
          texts(object, "name", "key").stream().filter(id -> !isOpaqueJiraId(id)).toList(),
          texts(object, "displayName"),
          addresses);
    } else if (name.equals("pusher")) {
      return new Signature(texts(object, "name"), List.of(), addresses);
    }
    List<String> logins = texts(object, "login", "username");
    boolean isPerson = !logins.isEmpty() || !addresses.isEmpty();
    return new Signature(logins, isPerson ? texts(object, "name") : List.of(), addresses);
  }

  /**
   * Returns whether this is the person with these strings. A login decides. Without one, an address
   * or a name of several words does.
   */
  boolean isOf(Set<String> known) {
    return containsAny(known, logins)
        || containsAny(known, addresses)
        || (logins.isEmpty()
            && containsAny(known, names.stream().filter(name -> !Term.isSingle(name)).toList()));
  }

  private static boolean containsAny(Set<String> known, Collection<String> texts) {
    return texts.stream().anyMatch(known::contains);
  }

  private static List<String> texts(JsonNode object, String... fields) {
    return clean(
        Arrays.stream(fields)
            .map(object::path)
            .filter(JsonNode::isTextual)
            .map(JsonNode::asText)
            .toArray(String[]::new));
  }

  private static List<String> clean(String... texts) {
    return Arrays.stream(texts)
        .filter(text -> text.length() <= Term.MAX_LENGTH)
        .map(Term::normalize)
        .filter(Term::isErasable)
        .toList();
  }
}
