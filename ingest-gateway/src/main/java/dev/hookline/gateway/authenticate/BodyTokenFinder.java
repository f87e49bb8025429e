package dev.hookline.gateway.authenticate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.Topics;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.provider.Delivery;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.zip.GZIPInputStream;

/**
 * Finds a token in the body of a request that is not authenticated yet. Anyone can send such a
 * request, so the body is read as a stream with constant memory, and only up to the token.
 * Thread-safe.
 *
 * <p>A few kilobytes of gzip can take a second to search. Only a few threads may therefore search
 * further than the number of bytes that were sent, which leaves the others to all other senders.
 */
final class BodyTokenFinder {

  /** Any request may be searched this far beyond its own size. */
  private static final int FREE_BYTES = 32 * 1024;

  private final Semaphore longSearches;

  BodyTokenFinder(int maxLongSearches) {
    longSearches = new Semaphore(maxLongSearches);
  }

  /**
   * Returns the first top-level string with that name; empty if it is absent or unreadable.
   *
   * @throws EarlyResponse with 503, if too many long searches are running
   */
  Optional<String> find(Delivery delivery, String field) throws EarlyResponse {
    Optional<String> token = search(delivery, field, delivery.body().length + FREE_BYTES);
    if (token.isPresent() || !delivery.isGzip()) {
      return token;
    }
    if (!longSearches.tryAcquire()) {
      throw EarlyResponse.busy();
    }
    try {
      return search(delivery, field, Topics.MAX_BODY_BYTES + FREE_BYTES);
    } finally {
      longSearches.release();
    }
  }

  private static Optional<String> search(Delivery delivery, String field, int maxBytes) {
    InputStream bytes = new ByteArrayInputStream(delivery.body());
    try (InputStream json = delivery.isGzip() ? new GZIPInputStream(bytes) : bytes;
        JsonParser parser = parser(json, maxBytes)) {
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
