package dev.hookline.gateway.http;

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
import java.util.zip.GZIPInputStream;

/**
 * Finds a token in the body of a request that is not authenticated yet. Anyone can send such a
 * request, so the body is read as a stream with constant memory, only up to the token, and no
 * further than is proportionate to the bytes that were sent.
 */
final class BodyToken {

  /** A compressed body is searched up to this many bytes, whatever its compression ratio. */
  private static final int MIN_SEARCHED_BYTES = 1024 * 1024;

  private static final long MAX_COMPRESSION_RATIO = 20;

  private BodyToken() {}

  /** Returns how many bytes of the body are searched, after decompression. */
  static long searchedBytes(Delivery delivery) {
    long proportionate = MAX_COMPRESSION_RATIO * delivery.body().length;
    return Math.min(Topics.MAX_BODY_BYTES, Math.max(MIN_SEARCHED_BYTES, proportionate));
  }

  /** Returns the first top-level string with that name; empty if it is absent or unreadable. */
  static Optional<String> find(Delivery delivery, String field) {
    InputStream bytes = new ByteArrayInputStream(delivery.body());
    try (InputStream json = BodyDecoder.isGzip(delivery) ? new GZIPInputStream(bytes) : bytes;
        JsonParser parser = parser(json, searchedBytes(delivery))) {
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
    } catch (IOException | StackOverflowError e) { // the JDK recurses per empty gzip member
      return Optional.empty();
    }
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
