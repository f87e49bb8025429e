package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts and validates the JSON of a webhook body. The gateway and the job use the same limits,
 * so the job can parse every body that the gateway accepts.
 */
public final class JsonBody {
  /** The maximum nesting depth of objects and arrays. */
  public static final int MAX_DEPTH = 512;

  /**
   * The maximum length of a field name, in characters. It is limited because the parser loads every
   * name, even of a skipped field, and needs ten times the size of the name in memory.
   */
  public static final int MAX_NAME_LENGTH = 50_000;

  /** The maximum length of a number, in characters. */
  public static final int MAX_NUMBER_LENGTH = 10_000;

  private static final Pattern PAYLOAD = Pattern.compile("payload=(?<![^&]payload=)([^&]*)");

  /** URLDecoder alone would accept a sign, as in {@code %+1}. */
  private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

  /** The limits that every accepted payload meets. */
  public static final StreamReadConstraints LIMITS =
      StreamReadConstraints.builder()
          .maxNestingDepth(MAX_DEPTH)
          .maxStringLength(Topics.MAX_RECORD_BYTES)
          .maxNumberLength(MAX_NUMBER_LENGTH)
          .maxNameLength(MAX_NAME_LENGTH)
          .build();

  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder()
          // RFC 8259 requires UTF-8. If UTF-16 were detected and accepted, the stored payload would
          // be unreadable.
          .disable(JsonFactory.Feature.CHARSET_DETECTION)
          // Interning is slow: reading two million different names takes 5 s with it, and 0.3 s
          // without.
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .streamReadConstraints(LIMITS)
          .build();

  private JsonBody() {}

  /**
   * Creates a streaming parser for the body's JSON, with the limits on depth and length that this
   * class defines. The caller closes it.
   *
   * @throws MalformedBodyException if a form has no {@code payload} field, or invalid
   *     percent-encoding
   */
  public static JsonParser parser(ContentType contentType, byte[] body) throws IOException {
    return FACTORY.createParser(new LenientJsonStream(json(contentType, body)));
  }

  /**
   * Returns the JSON of a body: the body itself (not a copy), or the decoded {@code payload} field
   * of a form.
   *
   * @throws MalformedBodyException if a form has no {@code payload} field, or invalid
   *     percent-encoding
   */
  public static byte[] json(ContentType contentType, byte[] body) throws MalformedBodyException {
    if (contentType == ContentType.JSON) {
      return body;
    }
    return percentDecode(
        findPayload(body)
            .results()
            .map(field -> field.group(1))
            .findFirst()
            .orElseThrow(() -> new MalformedBodyException("the form has no field 'payload'")));
  }

  /**
   * Validates that a body holds exactly one well-formed JSON object.
   *
   * @throws MalformedBodyException with the error and its position
   */
  public static void validate(ContentType contentType, byte[] body) throws MalformedBodyException {
    read(contentType, body, (json, parser) -> parser.skipChildren());
  }

  /** Reads a JSON object, from its opening brace to its closing one. */
  public interface ObjectReader<T> {
    T read(byte[] json, JsonParser parser) throws IOException;
  }

  /** Like {@link #validate}, but lets the caller read the object in the same pass. */
  public static <T> T read(ContentType contentType, byte[] body, ObjectReader<T> reader)
      throws MalformedBodyException {
    if (body.length == 0) {
      throw new MalformedBodyException("the body is empty");
    }
    // The signature does not cover Content-Type, so an attacker could resend signed JSON as a form,
    // and a "payload=" inside one of its strings would then become a forged payload.
    if (contentType == ContentType.FORM && !startsLikeForm(body)) {
      throw new MalformedBodyException(
          "a form must start with a field name, such as 'payload'; for JSON, set Content-Type to application/json");
    }
    if (contentType == ContentType.FORM && findPayload(body).results().limit(2).count() > 1) {
      throw new MalformedBodyException(
          "the form has more than one field 'payload'; send each in a request of its own");
    }
    byte[] json = json(contentType, body);
    try (JsonParser parser = parser(ContentType.JSON, json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new MalformedBodyException("the JSON must be an object");
      }
      T result = reader.read(json, parser);
      if (parser.nextToken() != null) {
        throw new MalformedBodyException("unexpected content after the JSON object");
      }
      return result;
    } catch (MalformedBodyException e) {
      throw e;
    } catch (IOException e) {
      String hint = contentType == ContentType.FORM ? "; 'payload' must be JSON in UTF-8" : "";
      throw new MalformedBodyException(malformed(e).getMessage() + hint);
    }
  }

  /**
   * Returns whether a body starts with a letter, a digit or an underscore, and so looks like a
   * URL-encoded form rather than a JSON object or array.
   */
  public static boolean startsLikeForm(byte[] body) {
    return body.length > 0 && (Character.isLetterOrDigit(body[0]) || body[0] == '_');
  }

  /** Returns a matcher for a form's {@code payload} field. Group 1 is its encoded value. */
  public static Matcher findPayload(byte[] form) {
    return PAYLOAD.matcher(new String(form, ISO_8859_1));
  }

  /**
   * Decodes the percent escapes and plus signs of a text in which each character is one byte.
   *
   * @throws MalformedBodyException if a percent sign is not followed by two hex digits
   */
  public static byte[] percentDecode(String encoded) throws MalformedBodyException {
    if (INVALID_ESCAPE.matcher(encoded).find()) {
      throw new MalformedBodyException("invalid percent-encoding in the form; send % as %25");
    }
    return URLDecoder.decode(encoded, ISO_8859_1).getBytes(ISO_8859_1);
  }

  /**
   * Describes a parser's error without its message, which quotes the body. The status and the
   * detail of a reject show the description to people who may not read payloads.
   */
  public static MalformedBodyException malformed(IOException error) {
    String detail = "";
    if (error instanceof StreamConstraintsException limit) {
      detail = ": " + limit.getOriginalMessage(); // only sizes
    } else if (error instanceof JsonProcessingException json && json.getLocation() != null) {
      detail = " near byte " + json.getLocation().getByteOffset();
    }
    return new MalformedBodyException("not well-formed JSON" + detail);
  }
}
