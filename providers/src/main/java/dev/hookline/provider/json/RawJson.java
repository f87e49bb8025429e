package dev.hookline.provider.json;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The position of a value in a JSON body that is known to be valid. It allows decoding only the
 * beginning of a long value, whereas a JSON parser would allocate all of it.
 *
 * @param start the offset of the value's first byte, such as its opening quote
 */
record RawJson(byte[] json, int start) {
  /**
   * Returns about the first {@code maxBytes} of the value, decoded if it is a string, and as raw
   * JSON if it is an object or array.
   */
  String text(int maxBytes) {
    if (json[start] == '"') {
      return decode(start, maxBytes);
    }
    int length = Math.min(endOfValue(start) - start, maxBytes);
    return Text.clean(new String(json, start, length, UTF_8));
  }

  /** Returns the offset after the value, which must be inside an object or array. */
  int end() {
    return endOfValue(start);
  }

  /**
   * Visits the array's strings and non-negative numbers, each truncated to about {@code maxBytes}.
   */
  void forEachString(int maxBytes, Consumer<String> action) {
    int i = start + 1;
    while (json[i] != ']') {
      if (isSeparator(i)) {
        i++;
        continue;
      }
      int end = endOfValue(i);
      if (json[i] == '"') {
        action.accept(decode(i, maxBytes));
      } else if (json[i] >= '0' && json[i] <= '9') {
        action.accept(new String(json, i, Math.min(end - i, maxBytes), US_ASCII));
      }
      i = end;
    }
  }

  /**
   * Returns up to {@code maxEntries} of the object's string fields as {@code name=value}. Name and
   * value are each truncated to about {@code maxBytes}.
   */
  List<String> entries(int maxEntries, int maxBytes) {
    List<String> entries = new ArrayList<>();
    int name = skipSeparators(start + 1);
    while (json[name] != '}' && entries.size() < maxEntries) {
      int value = skipSeparators(endOfValue(name));
      if (json[value] == '"') {
        entries.add(decode(name, maxBytes) + "=" + decode(value, maxBytes));
      }
      name = skipSeparators(endOfValue(value));
    }
    return entries;
  }

  /** Returns whether the object has a field with one of these names. */
  boolean hasAnyField(Set<String> names) {
    int name = skipSeparators(start + 1);
    while (json[name] != '}' && !names.contains(decode(name, FieldReader.MAX_VALUE_BYTES))) {
      name = skipSeparators(endOfValue(skipSeparators(endOfValue(name))));
    }
    return json[name] != '}';
  }

  private int skipSeparators(int from) {
    int i = from;
    while (isSeparator(i)) {
      i++;
    }
    return i;
  }

  private boolean isSeparator(int at) {
    return json[at] == ',' || json[at] == ':' || json[at] <= ' ';
  }

  private int endOfValue(int from) {
    int depth = 0;
    int i = from;
    do {
      byte b = json[i++];
      if (b == '"') {
        while (json[i] != '"') {
          i += json[i] == '\\' ? 2 : 1;
        }
        i++;
      } else if (b == '[' || b == '{') {
        depth++;
      } else if (b == ']' || b == '}') {
        depth--;
      }
    } while (depth > 0 || !(isSeparator(i) || json[i] == ']' || json[i] == '}'));
    return i;
  }

  private String decode(int quote, int maxBytes) {
    StringBuilder text = new StringBuilder();
    int unescapedStart = quote + 1;
    int i = unescapedStart;
    // Does not stop within a UTF-8 sequence.
    while (json[i] != '"' && (i - quote <= maxBytes || (json[i] & 0xC0) == 0x80)) {
      if (json[i] == '\\') {
        text.append(new String(json, unescapedStart, i - unescapedStart, UTF_8))
            .append(unescape(i + 1));
        i += json[i + 1] == 'u' ? 6 : 2;
        unescapedStart = i;
      } else {
        i++;
      }
    }
    return Text.clean(
        text.append(new String(json, unescapedStart, i - unescapedStart, UTF_8)).toString());
  }

  private char unescape(int at) {
    return switch (json[at]) {
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'u' -> (char) Integer.parseInt(new String(json, at + 1, 4, US_ASCII), 16);
      default -> (char) json[at];
    };
  }
}
