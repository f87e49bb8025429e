package dev.hookline.gateway.authenticate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.Topics;
import dev.hookline.provider.Delivery;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/**
 * Finds a token in the body of a request that is not authenticated yet. Anyone can send such a
 * request, so the search needs constant memory, and parses no more JSON than the bytes that were
 * sent, plus a constant.
 *
 * <p>A gzip body can inflate to a thousand times its size, and an honest batch can do so too, with
 * its token last. Only the start and the end of such a body are parsed. The rest is inflated and
 * discarded, which costs up to about 2 ms for each kilobyte that was sent.
 */
final class BodyTokenFinder {

  /** A token is found within this many bytes of either end of an inflated body. */
  static final int WINDOW_BYTES = 32 * 1024;

  private static final int MAX_OCCURRENCES = 4;

  private BodyTokenFinder() {}

  /** Returns the top-level string with that name; empty if it is absent or unreadable. */
  static Optional<String> find(Delivery delivery, String field) {
    Optional<String> token = searchStart(delivery, field);
    return token.isEmpty() && delivery.isGzip() ? searchEnd(delivery, field) : token;
  }

  private static Optional<String> searchStart(Delivery delivery, String field) {
    try (InputStream json = open(delivery);
        JsonParser parser = parser(json, delivery.body().length + WINDOW_BYTES)) {
      return readToken(parser, field);
    } catch (IOException | StackOverflowError e) { // the JDK recurses per empty gzip member
      return Optional.empty();
    }
  }

  /** Tries the last few occurrences of the name, because a nested field or a value may have it. */
  private static Optional<String> searchEnd(Delivery delivery, String field) {
    try (InputStream json = open(delivery)) {
      String end = readEnd(json);
      String name = '"' + field + '"';
      return IntStream.iterate(
              end.lastIndexOf(name), at -> at >= 0, at -> end.lastIndexOf(name, at - 1))
          .limit(MAX_OCCURRENCES)
          .mapToObj(at -> readIfTopLevel(end.substring(at), field))
          .flatMap(Optional::stream)
          .findFirst();
    } catch (IOException | StackOverflowError e) {
      return Optional.empty();
    }
  }

  /**
   * Parses the rest of a body as if an object began there. Its first field is at the top level if
   * that object ends where the body does.
   */
  private static Optional<String> readIfTopLevel(String rest, String field) {
    byte[] object = ("{" + rest).getBytes(UTF_8);
    try (JsonParser parser = parser(new ByteArrayInputStream(object), object.length)) {
      Optional<String> token = readToken(parser, field);
      while (!parser.getParsingContext().inRoot()) {
        parser.nextToken();
      }
      return parser.nextToken() == null ? token : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns at least the last {@link #WINDOW_BYTES}, or nothing if the body is over the limit. */
  private static String readEnd(InputStream json) throws IOException {
    byte[] buffer = new byte[2 * WINDOW_BYTES];
    for (int size = 0; size <= Topics.MAX_BODY_BYTES; size += WINDOW_BYTES) {
      System.arraycopy(buffer, WINDOW_BYTES, buffer, 0, WINDOW_BYTES);
      int count = json.readNBytes(buffer, WINDOW_BYTES, WINDOW_BYTES);
      if (count < WINDOW_BYTES) {
        return new String(buffer, 0, WINDOW_BYTES + count, UTF_8);
      }
    }
    return "";
  }

  private static Optional<String> readToken(JsonParser parser, String field) throws IOException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      return Optional.empty();
    }
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      boolean isToken = parser.currentName().equals(field);
      if (parser.nextToken() == JsonToken.VALUE_STRING && isToken) {
        return Optional.of(parser.getText());
      }
      parser.skipChildren();
    }
    return Optional.empty();
  }

  private static InputStream open(Delivery delivery) throws IOException {
    InputStream bytes = new ByteArrayInputStream(delivery.body());
    return delivery.isGzip() ? new GZIPInputStream(bytes) : bytes;
  }

  private static JsonParser parser(InputStream json, long maxBytes) throws IOException {
    return new JsonFactoryBuilder()
        // A table of the field names would grow with the body.
        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxDocumentLength(maxBytes)
                .maxNestingDepth(JsonBody.MAX_DEPTH)
                .maxNumberLength(JsonBody.MAX_NUMBER_LENGTH)
                // This limits only what is kept in memory. A skipped string may have any length.
                .maxStringLength(JsonBody.MAX_NAME_LENGTH)
                .build())
        .build()
        .createParser(new InputStreamReader(json, UTF_8));
  }
}
