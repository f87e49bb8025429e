package dev.hookline.provider.json;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Replaces the values at some paths of a JSON object with {@code null}, and keeps all other bytes.
 *
 * <p>A path is a list of names joined by dots, in which {@code *} stands for any field or array
 * element. Ambiguous paths remove more rather than less: {@code a.b} also matches a field that is
 * named "a.b", and the field {@code b} in each element of the array {@code a}.
 */
public final class JsonRedactor {

  private static final byte[] NULL = "null".getBytes(US_ASCII);

  /** What remains of a path once all its names have been matched: the empty string. */
  private static final String MATCHED = "";

  private final Set<String> paths;

  /** Receives the byte range of each value to remove, in order. The end is exclusive. */
  private interface RangeConsumer {
    void accept(int start, int end);
  }

  /** Creates a redactor for these paths, none of which may be empty. */
  public JsonRedactor(Collection<String> paths) {
    this.paths = Set.copyOf(paths);
  }

  /**
   * Returns whether the value at a path without wildcards is removed, either directly or as part of
   * a removed parent.
   */
  public boolean removes(String path) {
    Set<String> remaining = paths;
    for (String name : path.split("\\.", -1)) {
      remaining = follow(remaining, name, /* isElement= */ false);
      if (remaining.contains(MATCHED)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns a redacted copy, or the argument itself if it has nothing to remove. The JSON is
   * scanned twice, first to compute the size of the copy, so that no memory is needed beyond the
   * result.
   *
   * @param json must have passed {@link JsonBody#validate}
   */
  public byte[] redact(byte[] json) {
    int[] size = {json.length};
    boolean[] found = {false};
    scan(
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
    scan(
        json,
        (start, end) -> {
          result.put(source.limit(start)).put(NULL);
          source.limit(json.length).position(end);
        });
    return result.put(source).array();
  }

  private void scan(byte[] json, RangeConsumer matches) {
    try (JsonParser parser = JsonBody.parser(ContentType.JSON, json)) {
      parser.nextToken();
      visit(json, parser, paths, matches);
    } catch (IOException e) {
      // The parser's message may quote a value, so the cause must not reach the log.
      throw new IllegalArgumentException("the body was not validated: " + e.getClass());
    }
  }

  /**
   * Reports the ranges to remove within the value that starts at the current token. The parser's
   * nesting limit bounds the recursion.
   */
  private static void visit(
      byte[] json, JsonParser parser, Set<String> remaining, RangeConsumer matches)
      throws IOException {
    if (remaining.contains(MATCHED) && !parser.hasToken(JsonToken.VALUE_NULL)) {
      int start = (int) parser.currentTokenLocation().getByteOffset();
      parser.skipChildren();
      matches.accept(start, new RawJson(json, start).end());
    } else if (remaining.isEmpty()) {
      parser.skipChildren();
    } else if (parser.hasToken(JsonToken.START_OBJECT)) {
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        Set<String> next = follow(remaining, parser.currentName(), /* isElement= */ false);
        parser.nextToken();
        visit(json, parser, next, matches);
      }
    } else if (parser.hasToken(JsonToken.START_ARRAY)) {
      for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
        Set<String> next = follow(remaining, Integer.toString(index), /* isElement= */ true);
        visit(json, parser, next, matches);
      }
    }
  }

  /**
   * Descends into a field or array element, and returns the unmatched rest of each path that still
   * applies there. For example, {@code a.b} becomes {@code b} inside the field {@code a}.
   */
  private static Set<String> follow(Set<String> paths, String name, boolean isElement) {
    Set<String> remaining = new HashSet<>();
    for (String path : paths) {
      String first = path.startsWith("*") ? "*" : name;
      if (path.equals(first)) {
        remaining.add(MATCHED);
      } else if (path.startsWith(first) && path.charAt(first.length()) == '.') {
        remaining.add(path.substring(first.length() + 1));
      } else if (isElement) {
        remaining.add(path);
      }
    }
    return remaining;
  }
}
