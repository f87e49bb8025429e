package dev.hookline.simulator.organisation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Builds a JSON object. The methods take alternating names and values, as {@code Map.of} does.
 * Times are written in GitHub's format, ISO 8601 in whole seconds.
 */
final class Json {

  private static final JsonStringEncoder ENCODER = JsonStringEncoder.getInstance();

  private final StringBuilder text = new StringBuilder(512).append('{');

  static Json of(@Nullable Object... fields) {
    return new Json().put(fields);
  }

  Json put(@Nullable Object... fields) {
    for (int i = 0; i < fields.length; i += 2) {
      text.append(text.length() == 1 ? "\"" : ",\"").append(fields[i]).append("\":");
      write(fields[i + 1]);
    }
    return this;
  }

  /** Returns a copy with more fields. */
  Json with(@Nullable Object... fields) {
    Json copy = new Json();
    copy.text.setLength(0);
    copy.text.append(text);
    return copy.put(fields);
  }

  byte[] bytes() {
    return (text + "}").getBytes(UTF_8);
  }

  private void write(@Nullable Object value) {
    switch (value) {
      case Json object -> text.append(object.text).append('}');
      case Collection<?> values -> {
        text.append('[');
        String separator = "";
        for (Object element : values) {
          text.append(separator);
          write(element);
          separator = ",";
        }
        text.append(']');
      }
      case Instant time ->
          text.append('"').append(time.truncatedTo(ChronoUnit.SECONDS)).append('"');
      case String string -> {
        text.append('"');
        ENCODER.quoteAsString(string, text);
        text.append('"');
      }
      case null, default -> text.append(value);
    }
  }
}
