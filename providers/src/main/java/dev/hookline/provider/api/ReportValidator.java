package dev.hookline.provider.api;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.model.Limits;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.json.Text;
import dev.hookline.provider.json.Timestamps;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Validates a deployment or incident report that was sent to Hookline's HTTP API. The validation is
 * strict because, unlike a third party that sends webhooks, the caller can fix its request. A null
 * counts as absent. An empty string is an error, because it usually comes from an unset variable.
 */
final class ReportValidator {
  private static final int MAX_BODY_BYTES = 32 * 1024;
  private static final int MAX_QUOTED_LENGTH = 60;

  /** A constraint on a field's value. The description completes the error message "must be …". */
  private record Rule(String description, Predicate<String> accepts) {}

  private record Field(String name, boolean required, Rule rule) {}

  /**
   * The rule for ids. It forbids NUL and malformed text, which are stored as U+FFFD and could make
   * two different ids equal.
   */
  private static final Rule ID =
      new Rule(
          "a text of 1 to " + Limits.MAX_ID_LENGTH + " characters, in valid UTF-8 and without NUL",
          text(Limits.MAX_ID_LENGTH).accepts().and(id -> !Text.clean(id).contains("\uFFFD")));

  private static final Rule TEXT = text(Limits.MAX_TEXT_LENGTH);
  private static final Rule TIME =
      new Rule(
          "a time with an offset from 1970 to 2099, such as 2026-11-02T10:00:00Z",
          value -> Timestamps.parse(value).isPresent());
  private static final Rule URL =
      matching(
          "an http or https URL without spaces, of at most "
              + Limits.MAX_URL_LENGTH
              + " characters",
          "https?://\\S+",
          Limits.MAX_URL_LENGTH);
  private static final Rule COMMIT =
      matching("a commit hash of 7 to 64 hex digits", "\\p{XDigit}{7,}", 64);
  private static final Rule REPOSITORY =
      matching(
          "a full name such as acme/orders, of at most " + Limits.MAX_TEXT_LENGTH + " characters",
          "[^\\s:/]+(/[^\\s:/]+)+",
          Limits.MAX_TEXT_LENGTH);

  private static final Map<String, List<Field>> FIELDS =
      Map.of(
          ReportReader.DEPLOYMENT,
          List.of(
              new Field("id", true, ID),
              new Field("service", true, TEXT),
              new Field("commit", false, COMMIT),
              new Field("repository", false, REPOSITORY),
              new Field("environment", false, TEXT),
              new Field("status", false, oneOf("success", "failure", ReportReader.VOID)),
              new Field("at", false, TIME),
              new Field("version", false, TEXT),
              new Field("url", false, URL)),
          ReportReader.INCIDENT,
          List.of(
              new Field("id", true, ID),
              new Field("service", true, TEXT),
              new Field("opened_at", true, TIME),
              new Field("resolved_at", false, TIME),
              new Field("title", false, TEXT),
              new Field("severity", false, TEXT),
              new Field("deployment", false, ID),
              new Field("status", false, oneOf(ReportReader.REOPENED, ReportReader.VOID)),
              new Field("url", false, URL)));

  private ReportValidator() {}

  /** Returns the names of the JSON fields that a deployment or incident report may contain. */
  static List<String> fieldNames() {
    return FIELDS.values().stream().flatMap(List::stream).map(Field::name).distinct().toList();
  }

  /** Returns a message for the sender about the first error, or empty if the report is valid. */
  static Optional<String> validate(Delivery delivery, ContentType contentType) {
    List<Field> fields = FIELDS.get(delivery.urlEventType());
    if (fields == null) {
      return Optional.of("send reports to /api/{org}/deployments or /api/{org}/incidents");
    }
    if (contentType != ContentType.JSON) {
      return Optional.of("header Content-Type must be " + ContentType.JSON.wireName());
    }
    if (delivery.body().length > MAX_BODY_BYTES) {
      return Optional.of("the body has over " + MAX_BODY_BYTES + " bytes; send one report in it");
    }
    try {
      JsonBody.validate(contentType, delivery.body());
      Map<String, String> values = read(Text.cleanUtf8(delivery.body()), fields);
      for (Field field : fields) {
        validateValue(field, values, delivery.receivedAt());
      }
      validateResolution(values);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static Map<String, String> read(byte[] body, List<Field> fields) throws IOException {
    Map<String, String> values = new HashMap<>();
    Set<String> seen = new HashSet<>();
    try (JsonParser parser = JsonBody.parser(ContentType.JSON, body)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        if (fields.stream().noneMatch(field -> field.name().equals(name))) {
          throw error(
              name,
              "is unknown; known: " + fields.stream().map(Field::name).collect(joining(", ")));
        }
        if (!seen.add(name)) {
          throw error(name, "occurs twice; remove one");
        }
        JsonToken token = parser.nextToken();
        if (token == JsonToken.VALUE_STRING) {
          values.put(name, parser.getText());
        } else if (token != JsonToken.VALUE_NULL) {
          throw error(name, "must be a string; put one value in double quotes");
        }
      }
    }
    return values;
  }

  private static void validateValue(Field field, Map<String, String> values, Instant receivedAt)
      throws MalformedBodyException {
    String value = values.get(field.name());
    Rule rule = field.rule();
    if (value == null) {
      if (field.required()) {
        throw error(field.name(), "is missing; it must be " + rule.description());
      }
    } else if (!rule.accepts().test(value)) {
      String absent = field.required() ? "" : ", or be left out";
      throw error(field.name(), "must be " + rule.description() + absent + "; got " + quote(value));
    } else if (rule.equals(TIME) && EventTimeSource.isFuture(time(value), receivedAt)) {
      throw error(field.name(), "is over a day after now, " + receivedAt + "; check your clock");
    }
  }

  private static void validateResolution(Map<String, String> values) throws MalformedBodyException {
    String opened = values.get("opened_at");
    String resolved = values.get("resolved_at");
    if (resolved != null && ReportReader.REOPENED.equals(values.get("status"))) {
      throw error("status", "is 'reopened', but the report has 'resolved_at'; remove one");
    }
    if (opened != null && resolved != null && time(resolved).isBefore(time(opened))) {
      throw error("resolved_at", "is before 'opened_at'; check both times and their offsets");
    }
  }

  private static Instant time(String valid) {
    return Timestamps.parse(valid).orElseThrow();
  }

  private static Rule text(int maxLength) {
    return new Rule(
        "a text of 1 to " + maxLength + " characters",
        value -> !value.isBlank() && value.length() <= maxLength);
  }

  private static Rule matching(String description, String regex, int maxLength) {
    Pattern pattern = Pattern.compile(regex);
    return new Rule(
        description, value -> value.length() <= maxLength && pattern.matcher(value).matches());
  }

  private static Rule oneOf(String... values) {
    return new Rule(String.join(" or ", values), List.of(values)::contains);
  }

  private static MalformedBodyException error(String field, String problem) {
    return new MalformedBodyException("field " + quote(field) + " " + problem);
  }

  private static String quote(String text) {
    return text.codePointCount(0, text.length()) <= MAX_QUOTED_LENGTH
        ? "'" + text + "'"
        : "'" + text.substring(0, text.offsetByCodePoints(0, MAX_QUOTED_LENGTH)) + "…'";
  }
}
