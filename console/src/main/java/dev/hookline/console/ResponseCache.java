package dev.hookline.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hookline.panels.PeopleVisibility;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Caches the API's responses for five seconds. Failures are not cached. */
final class ResponseCache {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_BYTES = 8 << 20;
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);

  private final Cache<Key, byte[]> answers;

  private record Key(String name, PeopleVisibility people, Map<String, String> parameters) {}

  ResponseCache(LongSupplier nanoTime) {
    answers =
        Caffeine.newBuilder()
            .ticker(nanoTime::getAsLong)
            .expireAfterWrite(TIME_TO_LIVE)
            .maximumWeight(MAX_BYTES)
            .weigher((Key key, byte[] json) -> key.toString().length() + json.length)
            .build();
  }

  /**
   * Returns an endpoint's response as JSON, calling the endpoint if it is not cached. Responses
   * with and without personal data are cached separately. Exceptions of the endpoint are
   * propagated.
   */
  byte[] get(
      String name,
      PeopleVisibility people,
      Map<String, String> parameters,
      Function<Map<String, String>, Object> endpoint) {
    Key key = new Key(name, people, Map.copyOf(parameters));
    byte[] json = answers.getIfPresent(key);
    if (json == null) {
      try {
        json = JSON.writeValueAsBytes(endpoint.apply(key.parameters));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      answers.put(key, json);
    }
    return json;
  }
}
