package dev.hookline.cli.send;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Sorts the keys of a JSON object at all levels and removes its spacing, because rows are compared
 * by the hash of their text. Each value keeps its spelling, so {@code 1.10} stays as it is.
 */
final class SortedJson {

  private static final JsonFactory JSON = new JsonFactory();

  private SortedJson() {}

  /** Returns anything but one well-formed object unchanged, so that the row's check reports it. */
  static String of(String text) {
    try (JsonParser parser = JSON.createParser(text.toCharArray())) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return text;
      }
      String sorted = value(parser, text);
      return parser.nextToken() == null ? sorted : text;
    } catch (IOException e) {
      return text;
    }
  }

  private static String value(JsonParser parser, String text) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        List<Map.Entry<String, String>> members = new ArrayList<>();
        for (String key; (key = parser.nextFieldName()) != null; ) {
          parser.nextToken();
          members.add(Map.entry(key, value(parser, text)));
        }
        yield members.stream()
            .sorted(Map.Entry.comparingByKey())
            .map(member -> TextNode.valueOf(member.getKey()) + ":" + member.getValue())
            .collect(Collectors.joining(",", "{", "}"));
      }
      case START_ARRAY -> {
        StringJoiner elements = new StringJoiner(",", "[", "]");
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          elements.add(value(parser, text));
        }
        yield elements.toString();
      }
      case VALUE_STRING -> {
        int start = (int) parser.currentTokenLocation().getCharOffset();
        parser.finishToken();
        yield text.substring(start, (int) parser.currentLocation().getCharOffset());
      }
      default -> parser.getText();
    };
  }
}
