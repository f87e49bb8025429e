package dev.hookline.clients.clickhouse;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.hookline.clients.IsoTime;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;

/** Maps a JSONEachRow row to a Java value, as {@link ClickHouseClient#list} describes. */
final class RowMapper {

  private static final ObjectMapper JSON =
      new ObjectMapper()
          .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .registerModule(new SimpleModule().addDeserializer(Instant.class, new IsoTime()));

  private RowMapper() {}

  static <T> T map(JsonNode row, Class<T> type) {
    boolean isSingleValue = !type.isRecord() && row.size() == 1;
    JsonNode value = isSingleValue ? row.elements().next() : row;
    try {
      return JSON.readValue(new UnsignedLongs(value.traverse(JSON)), type);
    } catch (IOException e) {
      throw new IllegalStateException(
          "the columns %s do not match %s: %s"
              .formatted(
                  row.propertyStream().map(column -> column.getKey()).toList(),
                  type.getName(),
                  e.getMessage()),
          e);
    }
  }

  /** Reads a UInt64 above {@link Long#MAX_VALUE} into a long, which Jackson would reject. */
  private static final class UnsignedLongs extends JsonParserDelegate {
    UnsignedLongs(JsonParser parser) {
      super(parser);
    }

    @Override
    public long getLongValue() throws IOException {
      return getNumberType() == NumberType.BIG_INTEGER
          ? Long.parseUnsignedLong(getText())
          : super.getLongValue();
    }
  }

  /** Returns the output format settings for a query whose rows are mapped to {@code type}. */
  static Map<String, String> settings(Class<?> type) {
    // Strings keep the default time format, because the setting also affects toString(tuple(time)).
    // A row hash that is selected here must equal the hash that a mutation computes.
    String timeFormat = type == String.class ? "simple" : "iso";
    return Map.of(
        "date_time_output_format", timeFormat,
        "output_format_json_quote_64bit_integers", "0",
        "output_format_json_validate_utf8", "1");
  }
}
