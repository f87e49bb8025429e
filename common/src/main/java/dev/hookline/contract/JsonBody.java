package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;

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

  private static final byte[] PAYLOAD = "payload=".getBytes(ISO_8859_1);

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
    return FACTORY.createParser(new SurrogateReplacingStream(json(contentType, body)));
  }

  /**
   * Returns the JSON of a body: the body itself (not a copy), or the decoded {@code payload} field
   * of a form.
   *
   * @throws MalformedBodyException if a form has no {@code payload} field, or invalid
   *     percent-encoding
   */
  public static byte[] json(ContentType contentType, byte[] body) throws MalformedBodyException {
    return contentType == ContentType.JSON ? body : payloadOfForm(body);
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
    if (contentType == ContentType.FORM && hasSecondPayload(body)) {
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
      throw malformed(e);
    }
  }

  /**
   * Returns whether a body starts with a letter, a digit or an underscore, and so looks like a
   * URL-encoded form rather than a JSON object or array.
   */
  public static boolean startsLikeForm(byte[] body) {
    return body.length > 0 && (Character.isLetterOrDigit(body[0]) || body[0] == '_');
  }

  /** Returns whether a form has a {@code payload} field. */
  public static boolean hasPayloadField(byte[] form) {
    return payloadStart(form, 0) >= 0;
  }

  private static boolean hasSecondPayload(byte[] form) {
    int first = payloadStart(form, 0);
    return first >= 0 && payloadStart(form, indexOf(form, (byte) '&', first) + 1) >= 0;
  }

  private static byte[] payloadOfForm(byte[] body) throws MalformedBodyException {
    int start = payloadStart(body, 0);
    if (start < 0) {
      throw new MalformedBodyException("the form has no field 'payload'");
    }
    return percentDecode(body, start, indexOf(body, (byte) '&', start));
  }

  private static int payloadStart(byte[] form, int from) {
    for (int start = from; start < form.length; start = indexOf(form, (byte) '&', start) + 1) {
      if (startsWith(form, PAYLOAD, start)) {
        return start + PAYLOAD.length;
      }
    }
    return -1;
  }

  /**
   * Decodes the percent escapes and plus signs in a range of a URL-encoded form. The end is
   * exclusive.
   *
   * @throws MalformedBodyException if a percent sign is not followed by two hex digits
   */
  public static byte[] percentDecode(byte[] body, int start, int end)
      throws MalformedBodyException {
    ByteArrayOutputStream out = new ByteArrayOutputStream(end - start);
    for (int i = start; i < end; i++) {
      byte b = body[i];
      if (b == '+') {
        out.write(' ');
      } else if (b == '%') {
        int high = i + 2 < end ? Character.digit(body[i + 1], 16) : -1;
        int low = i + 2 < end ? Character.digit(body[i + 2], 16) : -1;
        if (high < 0 || low < 0) {
          throw new MalformedBodyException(
              "invalid percent-encoding in the form at byte " + i + "; send % as %25");
        }
        out.write(high << 4 | low);
        i += 2;
      } else {
        out.write(b);
      }
    }
    return out.toByteArray();
  }

  private static int indexOf(byte[] bytes, byte value, int from) {
    for (int i = from; i < bytes.length; i++) {
      if (bytes[i] == value) {
        return i;
      }
    }
    return bytes.length;
  }

  private static boolean startsWith(byte[] bytes, byte[] prefix, int from) {
    int to = Math.min(bytes.length, from + prefix.length);
    return Arrays.equals(bytes, from, to, prefix, 0, prefix.length);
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
