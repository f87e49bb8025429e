package dev.hookline.provider.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import dev.hookline.provider.json.PayloadPath.Kind;
import dev.hookline.provider.json.PayloadPath.Step;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Replaces the values at some paths of a JSON object with {@code null}, and keeps all other bytes.
 *
 * <p>If a payload does not have the shape that a path expects, more is removed rather than less:
 *
 * <ul>
 *   <li>{@code a.b} also matches the fields "a.b", "a[b]" and "a[b][c]", and the field {@code b} in
 *       each element of the array {@code a}.
 *   <li>{@code a.*}, {@code a.0} and {@code a.0.b} take a single value for an array of one element.
 *   <li>{@code a.b} removes a string {@code a} unless it looks like an id, and {@code *.b} removes
 *       a string that holds JSON.
 * </ul>
 */
public final class JsonRedactor {

  private static final byte[] NULL = "null".getBytes(UTF_8);

  /** Separates the keys in the name of a flattened field, such as "a.b" or "a[b]". */
  private static final Pattern SEPARATOR = Pattern.compile("[.\\[\\]]+");

  /** Matches an id that stands for an object. The excluded starts are JSON and gzip in base64. */
  private static final Pattern ID = Pattern.compile("(?!e[wy]|W[3wy]|H4sI)[\\w-]{0,100}");

  private static final Pattern START_OF_JSON = Pattern.compile("[\\s\\[]*\\{\\s*\"");

  /**
   * The steps of a path that are still to be matched.
   *
   * @param isNamed whether the path has named the current value, and not reached it by a wildcard
   */
  private record Rest(List<Step> steps, boolean isNamed) {
    Rest next(boolean byName) {
      return new Rest(steps.subList(1, steps.size()), byName);
    }

    boolean selectsFirstElement() {
      return steps.get(0).isWildcard() || steps.get(0).key().equals("0");
    }
  }

  private final Set<Rest> paths = new HashSet<>();

  /** Receives the byte range of each value to remove, in order. The end is exclusive. */
  private interface RangeConsumer {
    void accept(int start, int end);
  }

  public JsonRedactor(Collection<PayloadPath> paths) {
    for (PayloadPath path : paths) {
      List<Step> byKeys = new ArrayList<>();
      for (Step step : path.steps()) {
        if (step.isWildcard()) {
          byKeys.add(step);
        } else { // user[email] and ["user.email"] may also mean user.email
          SEPARATOR.splitAsStream(step.key()).forEach(key -> byKeys.add(new Step(key, Kind.PLAIN)));
        }
      }
      this.paths.add(new Rest(path.steps(), false));
      this.paths.add(new Rest(byKeys, false));
    }
  }

  /** Returns whether a string under these keys can be removed, by itself or with a parent. */
  public boolean removes(List<String> keys) {
    JsonNode value = TextNode.valueOf("{}");
    for (int i = keys.size() - 1; i >= 0; i--) {
      value = JsonNodeFactory.instance.objectNode().set(keys.get(i), value);
    }
    byte[] json = value.toString().getBytes(UTF_8);
    return !Arrays.equals(redact(json), json);
  }

  /** Returns whether a path would remove something if it could start at any depth. */
  public boolean matchesAtAnyDepth(byte[] json) {
    boolean[] found = {false};
    scan(json, paths, (start, end) -> found[0] = true);
    return found[0];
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
        Set.of(),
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
        Set.of(),
        (start, end) -> {
          result.put(source.limit(start)).put(NULL);
          source.limit(json.length).position(end);
        });
    return result.put(source).array();
  }

  private void scan(byte[] json, Set<Rest> everywhere, RangeConsumer matches) {
    try (JsonParser parser = JsonBody.parser(ContentType.JSON, json)) {
      parser.nextToken();
      visit(json, parser, paths, everywhere, matches);
    } catch (IOException e) {
      // The parser's message may quote a value, so the cause must not reach the log.
      throw new IllegalArgumentException("the body was not validated: " + e.getClass());
    }
  }

  /**
   * Reports the ranges to remove within the value that starts at the current token. The parser's
   * nesting limit bounds the recursion.
   *
   * @param everywhere the paths that also start at each field
   */
  private static void visit(
      byte[] json,
      JsonParser parser,
      Set<Rest> remaining,
      Set<Rest> everywhere,
      RangeConsumer matches)
      throws IOException {
    if (remaining.isEmpty() || parser.hasToken(JsonToken.VALUE_NULL)) {
      parser.skipChildren();
      return;
    }
    RawJson value = new RawJson(json, (int) parser.currentTokenLocation().getByteOffset());
    if (remaining.stream().anyMatch(rest -> isMatch(rest, parser.currentToken(), value))) {
      parser.skipChildren();
      matches.accept(value.start(), value.end());
    } else if (parser.hasToken(JsonToken.START_OBJECT)) {
      Set<Rest> inObject = new HashSet<>(remaining);
      remaining.stream()
          .filter(rest -> rest.steps().size() > 1 && rest.steps().get(0).key().equals("0"))
          .forEach(rest -> inObject.add(rest.next(true)));
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        Set<Rest> next = followField(inObject, parser.currentName());
        next.addAll(everywhere);
        parser.nextToken();
        visit(json, parser, next, everywhere, matches);
      }
    } else if (parser.hasToken(JsonToken.START_ARRAY)) {
      for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
        Set<Rest> next = follow(remaining, Integer.toString(index), /* isElement= */ true);
        next.addAll(everywhere);
        visit(json, parser, next, everywhere, matches);
      }
    }
  }

  private static boolean isMatch(Rest rest, JsonToken token, RawJson value) {
    if (rest.steps().isEmpty()) {
      return true;
    } else if (token.isStructStart()) {
      return false;
    } else if (rest.isNamed() && rest.steps().size() == 1 && rest.selectsFirstElement()) {
      return true;
    } else if (token != JsonToken.VALUE_STRING) {
      return false;
    }
    String text = value.text(FieldReader.MAX_VALUE_BYTES);
    return rest.isNamed() ? !ID.matcher(text).matches() : START_OF_JSON.matcher(text).lookingAt();
  }

  /** Descends into a field by its whole name, and also by the keys in a flattened name. */
  private static Set<Rest> followField(Set<Rest> paths, String name) {
    Set<Rest> remaining = follow(paths, name, /* isElement= */ false);
    if (name.contains(".") || name.contains("[")) {
      Set<Rest> byKeys = paths;
      for (String key : SEPARATOR.split(name, 0)) {
        byKeys = follow(byKeys, key, !key.isEmpty() && key.chars().allMatch(Character::isDigit));
      }
      remaining.addAll(byKeys);
    }
    return remaining;
  }

  /**
   * Descends into a field or array element, and returns the unmatched rest of each path that still
   * applies there. For example, {@code a.b} becomes {@code b} inside the field {@code a}.
   */
  private static Set<Rest> follow(Set<Rest> paths, String name, boolean isElement) {
    Set<Rest> remaining = new HashSet<>();
    for (Rest rest : paths) {
      if (rest.steps().isEmpty()) {
        remaining.add(rest);
      } else if (rest.steps().get(0).isWildcard()) {
        remaining.add(rest.next(false));
      } else if (rest.steps().get(0).key().equals(name)) {
        remaining.add(rest.next(true));
      } else if (isElement) {
        remaining.add(new Rest(rest.steps(), rest.isNamed() && !rest.selectsFirstElement()));
      }
    }
    return remaining;
  }
}
