package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.contract.JsonBody;
import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.provider.Delivery;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.util.UrlEncoded;

/** Decodes a form in its declared charset, or else in UTF-8. */
final class FormDecoder {
  private static final int MAX_BYTES = 1024 * 1024;

  /** Converting a form with many short fields needs this many times its size in memory. */
  private static final long MEMORY_FACTOR = 40;

  private static final Pattern NON_ASCII = Pattern.compile("\\P{ASCII}|%[89A-Fa-f]");

  private FormDecoder() {}

  /** Returns a form whose {@code payload} field is in UTF-8, or the JSON of any other form. */
  static byte[] decode(Delivery form, Permit permit) throws EarlyResponse {
    Charset charset = declaredCharset(form.headers().first("Content-Type").orElse(""));
    Matcher payload = JsonBody.findPayload(form.body());
    boolean hasPayload = payload.find();
    if (hasPayload && (charset.equals(UTF_8) || !NON_ASCII.matcher(payload.group(1)).find())) {
      return form.body();
    }
    if (form.body().length > MAX_BYTES) {
      throw BodyDecoder.tooLarge("the form", MAX_BYTES);
    }
    permit.reserveOrRefuse(MEMORY_FACTOR * form.body().length);
    try {
      if (!hasPayload) {
        return toJson(form.body(), charset);
      }
      String json = text(JsonBody.percentDecode(payload.group(1)), charset);
      return payload.replaceFirst("payload=" + URLEncoder.encode(json, UTF_8)).getBytes(ISO_8859_1);
    } catch (IOException | IllegalArgumentException e) {
      throw invalid("invalid percent-encoding in the form; send % as %25");
    } catch (UncheckedIOException e) {
      String hint = "send UTF-8, or name its charset in Content-Type, as in '; charset=ISO-8859-1'";
      throw invalid("the form is not valid " + charset + "; " + hint);
    }
  }

  /** Converts each field to a JSON string, or to an array of strings if its name is repeated. */
  private static byte[] toJson(byte[] form, Charset charset) throws IOException {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    // Jetty replaces invalid bytes, which would give different forms one id. ISO-8859-1 keeps them.
    BiConsumer<String, String> add =
        (rawName, rawValue) -> {
          String name = text(rawName.getBytes(ISO_8859_1), charset);
          String value = text(rawValue.getBytes(ISO_8859_1), charset);
          JsonNode previous = json.get(name);
          if (previous == null) {
            json.put(name, value);
          } else if (previous instanceof ArrayNode values) {
            values.add(value);
          } else {
            json.putArray(name).add(previous).add(value);
          }
        };
    UrlEncoded.decodeTo(new ByteArrayInputStream(form), add, ISO_8859_1, -1, -1);
    // The line feed makes the content hash differ from that of a UTF-8 form with the same text.
    String text = json.toString();
    boolean isUtf8 = charset.equals(UTF_8) || US_ASCII.newEncoder().canEncode(text);
    return (isUtf8 ? text : text + "\n").getBytes(UTF_8);
  }

  private static Charset declaredCharset(String contentType) throws EarlyResponse {
    Map<String, String> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    try {
      HttpField.getValueParameters(contentType, parameters);
      return Optional.ofNullable(parameters.get("charset")).map(Charset::forName).orElse(UTF_8);
    } catch (IllegalArgumentException e) {
      throw invalid("the charset in '%.100s' is not supported; send UTF-8".formatted(contentType));
    }
  }

  private static String text(byte[] bytes, Charset charset) {
    return decodeExactly(bytes, charset)
        .orElseThrow(() -> new UncheckedIOException(new CharacterCodingException()));
  }

  /**
   * Decodes the bytes, or returns empty if encoding the text again would give different bytes. This
   * ensures that two different inputs never decode to the same text.
   */
  static Optional<String> decodeExactly(byte[] bytes, Charset charset) {
    return Optional.of(new String(bytes, charset))
        .filter(text -> charset.canEncode() && Arrays.equals(text.getBytes(charset), bytes));
  }

  private static EarlyResponse invalid(String detail) {
    return new EarlyResponse(Problem.MALFORMED_BODY, detail);
  }
}
