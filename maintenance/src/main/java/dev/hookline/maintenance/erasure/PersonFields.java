package dev.hookline.maintenance.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The normalized logins, names and e-mail addresses of one person at one place in a payload, such
 * as an account object, a commit's author, or a git trailer.
 */
record PersonFields(List<String> logins, List<String> names, List<String> addresses) {

  private static final Pattern TRAILER =
      Pattern.compile("(?i)-by: {0,8}+([^<\r\n]{1,160})<([^<>\\s]{3,254})>");

  /**
   * Matches the Jira account ids that reveal nothing about a person. Ids from older Jira versions
   * do not match, because such an id is the login with which the account was created.
   */
  private static final Pattern OPAQUE_JIRA_ID =
      Pattern.compile("(?i)jirauser\\d+|\\d+|[0-9a-f-]{24,}|.*:.*");

  static boolean isOpaqueJiraId(String id) {
    return OPAQUE_JIRA_ID.matcher(id).matches();
  }

  /**
   * Searches a JSON tree for accounts, commit authors and git trailers, and calls the reader for
   * each. The reader also gets empty fields for objects that describe no person.
   *
   * @param name the key under which {@code node} appears in its parent; empty for the root
   */
  static void findAll(JsonNode node, String name, Consumer<PersonFields> reader) {
    if (node.isTextual()) {
      TRAILER
          .matcher(node.asText())
          .results()
          .forEach(
              found ->
                  reader.accept(
                      new PersonFields(
                          List.of(), erasable(found.group(1)), erasable(found.group(2)))));
    } else if (node.isArray()) {
      node.forEach(element -> findAll(element, name, reader));
    } else if (node.isObject() && !JsonStrings.isOrganisation(name, node)) {
      reader.accept(of(node, name));
      node.forEachEntry((key, value) -> findAll(value, key, reader));
    }
  }

  private static PersonFields of(JsonNode object, String name) {
    List<String> addresses = texts(object, "email", "emailAddress");
    if (object.has("user_username") || object.has("user_name")) {
      // In GitLab's push event, only the user_* fields describe the user.
      return new PersonFields(
          texts(object, "user_username"), texts(object, "user_name"), texts(object, "user_email"));
    } else if (object.has("displayName")) {
      return new PersonFields(
          texts(object, "name", "key").stream().filter(id -> !isOpaqueJiraId(id)).toList(),
          texts(object, "displayName"),
          addresses);
    } else if (name.equals("pusher") && !object.has("login")) {
      return new PersonFields(texts(object, "name"), List.of(), addresses);
    }
    List<String> logins = texts(object, "login", "username", "login_name");
    boolean isPerson = !logins.isEmpty() || !addresses.isEmpty();
    return new PersonFields(
        logins, isPerson ? texts(object, "name", "full_name") : List.of(), addresses);
  }

  /**
   * Returns whether these fields belong to the person whose logins, names and addresses are {@code
   * known}. A matching login or address is enough. A matching full name is enough only if these
   * fields contain no login.
   */
  boolean belongTo(Set<String> known) {
    return containsAny(known, logins)
        || containsAny(known, addresses)
        || (logins.isEmpty()
            && containsAny(
                known, names.stream().filter(name -> !Term.isSingleWord(name)).toList()));
  }

  List<String> loginsAndAddresses() {
    return Stream.concat(logins.stream(), addresses.stream()).toList();
  }

  private static boolean containsAny(Set<String> known, Collection<String> texts) {
    return texts.stream().anyMatch(known::contains);
  }

  private static List<String> texts(JsonNode object, String... fields) {
    return erasable(
        Arrays.stream(fields)
            .map(object::path)
            .filter(JsonNode::isTextual)
            .map(JsonNode::asText)
            .toArray(String[]::new));
  }

  private static List<String> erasable(String... texts) {
    return Arrays.stream(texts)
        .filter(text -> text.length() <= Term.MAX_LENGTH)
        .map(Term::normalize)
        .filter(Term::isErasable)
        .toList();
  }
}
