package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/**
 * Converts a CloudEvent in binary mode, whose attributes are {@code ce-} headers, to the JSON
 * format of the structured mode. All modes are then identified, redacted and queried alike. The
 * rules are those of the HTTP protocol binding and the JSON event format of CloudEvents 1.0.2.
 */
final class BinaryCloudEvent {

  /** Converting an event needs up to this many times the size of its body in memory. */
  static final long MEMORY_FACTOR = 4;

  private static final String PREFIX = "ce-";
  private static final JsonFactory JSON = new JsonFactory();

  /** Escaping may always add this much to a text. Beyond that, it may add as much as base64. */
  private static final int ESCAPE_BYTES = 5 << 20;

  private BinaryCloudEvent() {}

  static boolean isBinary(RequestHeaders headers) {
    return headers.first(PREFIX + "id").isPresent()
        && !mediaType(headers).startsWith("application/cloudevents");
  }

  /**
   * Returns the structured event.
   *
   * @param encodesText whether text goes into {@code data_base64} too, from where it is redacted
   */
  static byte[] toJson(Delivery delivery, boolean encodesText) {
    ObjectNode event = attributes(delivery.headers());
    byte[] data = delivery.body();
    String mediaType = mediaType(delivery.headers());
    boolean isLabelledJson = mediaType.isEmpty() || mediaType.contains("json");
    if (data.length == 0) {
      return event.toString().getBytes(UTF_8);
    } else if (isJson(data, /* mayBeScalar= */ isLabelledJson)) {
      return withField(event, "\"data\":", data, "");
    }
    // The SDK for JavaScript labels a plain string as JSON.
    boolean isText = isLabelledJson || mediaType.startsWith("text/") || mediaType.contains("xml");
    Optional<byte[]> text =
        isText && !encodesText && Text.isClean(data) ? toJsonString(data) : Optional.empty();
    return text.isPresent()
        ? withField(event, "\"data\":", text.get(), "")
        : withField(event, "\"data_base64\":\"", Base64.getEncoder().encode(data), "\"");
  }

  /** Quotes valid UTF-8. Returns empty if it is mostly control characters, which grow sixfold. */
  private static Optional<byte[]> toJsonString(byte[] text) {
    int added = 0;
    for (byte b : text) {
      if (b == '"' || b == '\\' || b == '\n' || b == '\r' || b == '\t') {
        added++;
      } else if (b >= 0 && b < ' ') {
        added += 5;
      }
    }
    if (added > Math.max(ESCAPE_BYTES, text.length / 3)) {
      return Optional.empty();
    }
    ByteArrayOutputStream json = new ByteArrayOutputStream(text.length + added + 2);
    try (JsonGenerator out = JSON.createGenerator(json)) {
      out.writeUTF8String(text, 0, text.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Optional.of(json.toByteArray());
  }

  private static String mediaType(RequestHeaders headers) {
    return headers.first("Content-Type").orElse("").toLowerCase(Locale.ROOT);
  }

  private static ObjectNode attributes(RequestHeaders headers) {
    ObjectNode event = JsonNodeFactory.instance.objectNode();
    headers.names().stream()
        .map(name -> name.toLowerCase(Locale.ROOT))
        .filter(name -> name.startsWith(PREFIX) && !name.matches("ce-data(_base64)?"))
        .sorted()
        .forEach(
            name ->
                event.put(name.substring(PREFIX.length()), decode(headers.first(name).orElse(""))));
    headers.first("Content-Type").ifPresent(type -> event.put("datacontenttype", type));
    return event;
  }

  /** Decodes percent-encoded UTF-8. Other values are kept, because not every SDK encodes them. */
  private static String decode(String value) {
    try {
      byte[] bytes = JsonBody.percentDecode(value.replace("+", "%2B"));
      return FormDecoder.decodeExactly(bytes, UTF_8).orElse(value);
    } catch (MalformedBodyException e) {
      return value;
    }
  }

  /** Returns whether the data is exactly one JSON value, so that it cannot add an attribute. */
  private static boolean isJson(byte[] data, boolean mayBeScalar) {
    try (JsonParser parser = JsonBody.parser(ContentType.JSON, data)) {
      return parser.nextToken() != null
          && (mayBeScalar || parser.currentToken().isStructStart())
          && parser.skipChildren().nextToken() == null;
    } catch (IOException e) {
      return false;
    }
  }

  /** Appends a field whose value is already encoded, without a further copy of that value. */
  private static byte[] withField(ObjectNode event, String before, byte[] value, String after) {
    String attributes = event.toString();
    byte[] start =
        (attributes.substring(0, attributes.length() - 1) + "," + before).getBytes(UTF_8);
    byte[] end = (after + "}").getBytes(UTF_8);
    return ByteBuffer.allocate(start.length + value.length + end.length)
        .put(start)
        .put(value)
        .put(end)
        .array();
  }
}
