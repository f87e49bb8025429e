package dev.hookline.reports.trace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A row of a query result. A column that it does not have reads as NULL. */
record ResultRow(JsonNode json) {
  static final ResultRow NONE = new ResultRow(MissingNode.getInstance());

  boolean exists() {
    return !json.isMissingNode();
  }

  /** Returns an empty text for NULL. */
  String text(String column) {
    return json.hasNonNull(column) ? json.get(column).asText() : "";
  }

  boolean is(String column) {
    return json.path(column).asBoolean();
  }

  @Nullable Long number(String column) {
    return json.hasNonNull(column) ? json.get(column).asLong() : null;
  }

  List<String> texts(String column) {
    return json.path(column).valueStream().map(JsonNode::asText).toList();
  }

  @Nullable Instant time(String column) {
    return json.hasNonNull(column) ? Instant.parse(text(column)) : null;
  }

  /** Returns the first of the times that is not NULL. The last column must not be nullable. */
  Instant firstTime(String... columns) {
    return List.of(columns).stream()
        .map(this::time)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  /** Returns how many rows a query of {@link FactRows} found before its limit. */
  static long total(List<ResultRow> rows) {
    return rows.isEmpty() ? 0 : rows.get(0).json.path("total").asLong();
  }
}
