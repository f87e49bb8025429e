package dev.hookline.provider.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.JsonBody;
import java.nio.ByteBuffer;

/** Replaces the values that a matcher finds with {@code null}, and keeps all other bytes. */
public final class JsonRedactor {

  private static final byte[] NULL = "null".getBytes(UTF_8);

  private JsonRedactor() {}

  /**
   * Returns a redacted copy, or the argument itself if it has nothing to remove. The JSON is
   * scanned twice, first to compute the size of the copy, so that no memory is needed beyond the
   * result.
   *
   * @param json must have passed {@link JsonBody#validate}
   */
  public static byte[] redact(byte[] json, PathMatcher values) {
    int[] size = {json.length};
    boolean[] found = {false};
    values.forEachMatch(
        json,
        (start, end) -> {
          size[0] += NULL.length - (end - start);
          found[0] = true;
        });
    if (!found[0]) {
      return json;
    }
    ByteBuffer source = ByteBuffer.wrap(json);
    ByteBuffer result = ByteBuffer.allocate(size[0]);
    values.forEachMatch(
        json,
        (start, end) -> {
          result.put(source.limit(start)).put(NULL);
          source.limit(json.length).position(end);
        });
    return result.put(source).array();
  }
}
