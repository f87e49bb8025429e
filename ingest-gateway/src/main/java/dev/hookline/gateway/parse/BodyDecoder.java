package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.Topics;
import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.Redaction;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Decodes the body of a custom source's delivery after it has been authenticated: decompresses
 * gzip, and converts a binary CloudEvent or a form with plain fields to JSON.
 */
final class BodyDecoder {

  private static final int MAX_FORM_BYTES = 1024 * 1024;

  /** Converting a form with many short fields needs this many times its size in memory. */
  private static final long FORM_MEMORY_FACTOR = 40;

  private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset=\"?([^\\s\";]+)");

  private BodyDecoder() {}

  static Delivery decode(CustomProvider provider, Delivery received, Permit permit)
      throws EarlyResponse {
    Delivery delivery =
        received.isGzip() ? received.withBody(inflate(received.body(), permit)) : received;
    if (provider.description().cloudEvents() && BinaryCloudEvent.isBinary(delivery.headers())) {
      permit.reserveOrRefuse(BinaryCloudEvent.MEMORY_FACTOR * delivery.body().length);
      boolean encodesText = provider.redaction().filter(Redaction::removesEncodedData).isPresent();
      return delivery.withBody(BinaryCloudEvent.toJson(delivery, encodesText));
    }
    boolean isFlatForm =
        provider.usesBearerToken()
            && contentType(provider, delivery) == ContentType.FORM
            && !JsonBody.hasPayloadField(delivery.body());
    return isFlatForm ? delivery.withBody(formToJson(delivery, permit)) : delivery;
  }

  /**
   * Returns whether the body is JSON or a form. If the source authenticates with a token, the body
   * must also look like a form, because curl labels JSON as a form by default.
   */
  static ContentType contentType(CustomProvider provider, Delivery delivery) {
    if (provider.description().each().isPresent()
        || (provider.usesBearerToken() && !JsonBody.startsLikeForm(delivery.body()))) {
      return ContentType.JSON;
    }
    return delivery
        .headers()
        .first("Content-Type")
        .flatMap(ContentType::ofHeader)
        .orElse(ContentType.JSON);
  }

  /**
   * Decompresses the body in two passes. The first only counts the bytes, so that a body above the
   * size limit is refused before any memory is allocated for it.
   */
  private static byte[] inflate(byte[] body, Permit permit) throws EarlyResponse {
    try (GzipBody counted = new GzipBody(body);
        InputStream in = new GzipBody(body)) {
      long size = counted.skip(Topics.MAX_BODY_BYTES + 1L);
      if (size > Topics.MAX_BODY_BYTES) {
        throw tooLarge("the inflated body", Topics.MAX_BODY_BYTES);
      }
      counted.validateEnd();
      permit.reserveOrRefuse(size);
      byte[] inflated = new byte[(int) size];
      in.readNBytes(inflated, 0, inflated.length);
      return inflated;
    } catch (IOException | StackOverflowError e) { // the JDK recurses per empty gzip member
      throw new EarlyResponse(
          Problem.MALFORMED_BODY,
          "the body is not valid gzip from its first byte to its last; check the header"
              + " Content-Encoding, and send nothing after the compressed data");
    }
  }

  /**
   * Converts a form to JSON. A form that is valid UTF-8 is read as UTF-8, because some clients
   * declare ISO-8859-1 regardless of the content. Any other form is read in its declared charset.
   */
  private static byte[] formToJson(Delivery form, Permit permit) throws EarlyResponse {
    byte[] body = form.body();
    if (body.length > MAX_FORM_BYTES) {
      throw tooLarge("the form", MAX_FORM_BYTES);
    }
    permit.reserveOrRefuse(FORM_MEMORY_FACTOR * body.length);
    try {
      if (decodeExactly(JsonBody.percentDecode(body, 0, body.length), UTF_8).isPresent()) {
        return readFields(body, UTF_8).toString().getBytes(UTF_8);
      }
      // Append a line feed, so that the content hash differs from that of a UTF-8 form with the
      // same text.
      return (readFields(body, declaredCharset(form)) + "\n").getBytes(UTF_8);
    } catch (MalformedBodyException e) {
      throw new EarlyResponse(Problem.MALFORMED_BODY, e.getMessage());
    }
  }

  /** Returns UTF-8 if the charset is missing or not supported. */
  private static Charset declaredCharset(Delivery form) {
    Matcher name = CHARSET.matcher(form.headers().first("Content-Type").orElse(""));
    try {
      Charset charset = name.find() ? Charset.forName(name.group(1)) : UTF_8;
      return charset.canEncode() ? charset : UTF_8;
    } catch (IllegalArgumentException e) {
      return UTF_8;
    }
  }

  /** Converts each field to a JSON string, or to an array of strings if its name is repeated. */
  private static ObjectNode readFields(byte[] form, Charset charset) throws MalformedBodyException {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    for (String field : new String(form, ISO_8859_1).split("&+", 0)) {
      String[] nameAndValue = field.split("=", 2);
      String name = readText(nameAndValue[0], charset);
      String value = nameAndValue.length == 2 ? readText(nameAndValue[1], charset) : "";
      JsonNode previous = json.get(name);
      if (previous == null) {
        json.put(name, value);
      } else if (previous instanceof ArrayNode values) {
        values.add(value);
      } else {
        json.putArray(name).add(previous).add(value);
      }
    }
    return json;
  }

  private static String readText(String encoded, Charset charset) throws MalformedBodyException {
    byte[] bytes = JsonBody.percentDecode(encoded.getBytes(ISO_8859_1), 0, encoded.length());
    return decodeExactly(bytes, charset)
        .orElseThrow(
            () ->
                new MalformedBodyException(
                    "the form is not valid "
                        + charset
                        + "; send UTF-8, or name its charset in the header Content-Type,"
                        + " such as '; charset=ISO-8859-1'"));
  }

  /**
   * Decodes the bytes, or returns empty if encoding the text again would give different bytes. This
   * ensures that two different inputs never decode to the same text.
   */
  static Optional<String> decodeExactly(byte[] bytes, Charset charset) {
    return Optional.of(new String(bytes, charset))
        .filter(text -> Arrays.equals(text.getBytes(charset), bytes));
  }

  private static EarlyResponse tooLarge(String subject, int limit) {
    return new EarlyResponse(
        Problem.TOO_LARGE,
        "%s is larger than the limit of %d bytes (%d MiB); send less"
            .formatted(subject, limit, limit >> 20));
  }

  /**
   * A gzip stream that detects trailing garbage. The JDK silently ignores everything from the first
   * invalid header after a complete member. Commons Compress would report it, but it reads a
   * member's file name into memory without a limit.
   */
  private static final class GzipBody extends GZIPInputStream {
    private static final int TRAILER_BYTES = 8;

    /** The number of bytes of the body that have not been passed to the inflater yet. */
    private int notYetGiven;

    GzipBody(byte[] body) throws IOException {
      super(new ByteArrayInputStream(body));
    }

    @Override
    protected void fill() throws IOException {
      super.fill();
      notYetGiven = in.available();
    }

    /** Checks, at the end of the stream, that only a trailer follows the inflated bytes. */
    void validateEnd() throws ZipException {
      if (inf.getRemaining() + notYetGiven != TRAILER_BYTES) {
        throw new ZipException("bytes follow the last member");
      }
    }
  }
}
