package dev.hookline.provider.custom;

import static dev.hookline.provider.custom.SourceDescription.BODY;
import static dev.hookline.provider.custom.SourceDescription.ID;
import static dev.hookline.provider.custom.SourceDescription.TIMESTAMP;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hookline.contract.ContentType;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that a request's signed text, such as {@code {id}.{timestamp}.{body}}, can be split into
 * its parts in only one way. Otherwise an attacker could move characters between the parts without
 * invalidating the signature, and so turn text that a user wrote inside a payload into a forged
 * event. See docs/reference/sources.md#ambiguous-signed-texts.
 */
final class SignedText {

  /**
   * Matches an opening brace that could start a JSON object. A signed id must not contain one,
   * because an attacker may have moved the start of the body into the id.
   */
  private static final Pattern OBJECT_START = Pattern.compile("\\{(?!\\w)");

  /**
   * Matches a character that precedes a value in a form, in JSON or in XML. If a signed id contains
   * one, an attacker may have moved the start of the body into the id.
   */
  private static final Pattern VALUE_START = Pattern.compile("[=\"<]");

  private static final Pattern FIRST_FIELD = Pattern.compile("[\\w%-]+=");

  /**
   * Matches an epoch time from 2001 to 2096. The quantifiers are lazy, so whole seconds are
   * preferred to milliseconds and fractions.
   */
  private static final String EPOCH_TIME = "[1-3]\\d{9}(\\d{3})??(\\.\\d+?)??";

  private static final String ISO_TIME =
      "(?i:\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+ ?(UTC|Z|[+-]\\d\\d(:?\\d\\d)?))";

  private final String template;
  private final boolean hasValueBeforeBody;
  private final boolean hasValueAfterBody;
  private final boolean hasSeparatorBeforeBody;
  private final Pattern preferredSplit;

  SignedText(String signed, boolean milliseconds) {
    // The other checks determine where the body starts and ends, so the template represents it by
    // NUL, which no id or timestamp contains.
    template = signed.replace(BODY, "\0");
    hasValueBeforeBody = signed.indexOf('{') < signed.indexOf(BODY);
    hasValueAfterBody = signed.lastIndexOf('{') > signed.indexOf(BODY);
    hasSeparatorBeforeBody = signed.matches("(?s).*[^\\w%}-]\\{body}.*");
    String withId = capture(Pattern.quote(template), ID, "id", "[!-~]+");
    String time = milliseconds ? "\\d{13}" : EPOCH_TIME + "|" + ISO_TIME;
    preferredSplit = Pattern.compile(capture(withId, TIMESTAMP, "time", time));
  }

  /**
   * Replaces the first occurrence of a placeholder in a quoted pattern with a named group, and
   * further occurrences with back references to that group.
   */
  private static String capture(String quoted, String placeholder, String group, String regex) {
    String first = Matcher.quoteReplacement("\\E(?<" + group + ">" + regex + ")\\Q");
    return quoted
        .replaceFirst(Pattern.quote(placeholder), first)
        .replace(placeholder, "\\E\\k<" + group + ">\\Q");
  }

  boolean hasValueAfterBody() {
    return hasValueAfterBody;
  }

  /**
   * Returns whether a signed id looks as if an attacker had moved the start of the body into it,
   * for example because it contains the opening brace of a JSON object.
   */
  boolean idHidesBody(String id, ContentType contentType) {
    return template.contains(ID)
        && (OBJECT_START.matcher(id).find()
            || (contentType == ContentType.FORM && VALUE_START.matcher(id).find()));
  }

  /**
   * Returns whether it is unambiguous where a form-encoded body starts and ends within the signed
   * text. Otherwise an attacker could move characters between the body and the signed id or
   * timestamp.
   */
  boolean isDelimitedForm(byte[] body) {
    if (!hasValueBeforeBody && !hasValueAfterBody) {
      return true;
    }
    String form = new String(body, ISO_8859_1);
    int payload = form.indexOf("payload=");
    boolean hasFixedStart =
        payload == 0 || (hasSeparatorBeforeBody && FIRST_FIELD.matcher(form).lookingAt());
    boolean hasFixedEnd =
        payload > form.lastIndexOf('&') && (form.endsWith("%7D") || form.endsWith("%7d"));
    return !form.contains("{")
        && (hasFixedStart || !hasValueBeforeBody)
        && (hasFixedEnd || !hasValueAfterBody);
  }

  /**
   * Returns false if an attacker may have moved digits between the id and the timestamp. To detect
   * that, it joins the two as in the signed text, splits them again, and checks that the id is
   * unchanged.
   */
  boolean isPreferredSplit(String id, String timestamp) {
    Matcher split = preferredSplit.matcher(template.replace(TIMESTAMP, timestamp).replace(ID, id));
    return !template.contains(ID) || (split.matches() && split.group("id").equals(id));
  }
}
