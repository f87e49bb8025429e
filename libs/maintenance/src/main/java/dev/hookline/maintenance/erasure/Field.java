package dev.hookline.maintenance.erasure;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What a column, or a string in JSON, is for. That decides whether a word in it means a person. */
enum Field {
  /** Holds a login or a name. */
  PERSON,
  /** Holds the id of an account. In Jira Data Center that can be the login. */
  ACCOUNT_ID,
  /** Starts with the owner of a fork, as in {@code ada:fix} and {@code ada/shop}. */
  OWNED,
  /** A name in a provider's JSON. */
  NAME_IN_JSON,
  /** A number or another literal of JSON, or a name from a fixed list. */
  LITERAL,
  OTHER;

  private static final JsonFactory JSON = new JsonFactory();

  private static final Pattern PERSON_COLUMN = Pattern.compile("(.*_)?(login|author|person|email)");
  private static final Pattern ACCOUNT_COLUMN =
      Pattern.compile("(account|actor|assignee|author|person|pusher|reviewer)_id");

  private static final Pattern PERSON_NAME =
      Pattern.compile("(.*_)?(login|username)|user_name|displayName|nickname|accountId");
  private static final Pattern PERSON_OBJECT =
      Pattern.compile(
          "(user|author|updateAuthor|committer|pusher|tagger|sender|owner|actor|agent|member|creator|reporter|assignee|reviewer)s?");
  private static final Set<String> NAMES_OF_OBJECT = Set.of("name", "key", "summary");
  private static final Set<String> FORKS = Set.of("repo", "head_repository", "forkee", "source");

  static Field ofColumn(String name) {
    if (PERSON_COLUMN.matcher(name).matches()) {
      return PERSON;
    } else if (name.equals("assistant")) {
      return LITERAL;
    }
    return ACCOUNT_COLUMN.matcher(name).matches() ? ACCOUNT_ID : OTHER;
  }

  /** Returns the field that starts at each offset of a text; empty if the text is not JSON. */
  static NavigableMap<Integer, Field> ofJson(String text) {
    NavigableMap<Integer, Field> fields = new TreeMap<>();
    if (!Decoded.looksLikeJson(text)) {
      return fields;
    }
    try (JsonParser parser = JSON.createParser(text.replace('\uFEFF', ' ').toCharArray())) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        fields.put(
            (int) parser.currentTokenLocation().getCharOffset(),
            ofToken(token, parser.getParsingContext()));
      }
    } catch (IOException e) {
      fields.clear();
    }
    return fields;
  }

  private static Field ofToken(JsonToken token, JsonStreamContext context) {
    if (token != JsonToken.FIELD_NAME && token != JsonToken.VALUE_STRING) {
      return LITERAL;
    }
    String name = name(context, 0);
    String parent = name(context, 1);
    // The sections of the catalog, whose names are chosen by people.
    String section = name(context, 2).isEmpty() ? parent : "";
    if (token == JsonToken.FIELD_NAME) {
      return switch (section) {
        case "people" -> PERSON;
        case "teams", "services" -> OTHER;
        default -> NAME_IN_JSON;
      };
    } else if (PERSON_NAME.matcher(name).matches()
        || (NAMES_OF_OBJECT.contains(name) && PERSON_OBJECT.matcher(parent).matches())
        || section.equals("teams")) {
      return PERSON;
    }
    return name.equals("label")
            || (FORKS.contains(parent)
                && (name.equals("full_name") || name.equals("path_with_namespace")))
        ? OWNED
        : OTHER;
  }

  /** Returns the name so many objects further out, or an empty string. Arrays do not count. */
  private static String name(JsonStreamContext context, int levels) {
    int remaining = levels;
    for (JsonStreamContext at = context; at != null; at = at.getParent()) {
      if (at.inObject() && remaining-- == 0) {
        return at.getCurrentName();
      }
    }
    return "";
  }
}
