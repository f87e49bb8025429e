package dev.hookline.reports.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of a query. A column that it lacks reads as NULL. */
record SearchRow(JsonNode json) {

  static final SearchRow MISSING = new SearchRow(MissingNode.getInstance());

  boolean has(String column) {
    return json.hasNonNull(column);
  }

  /** Returns an empty text for NULL. */
  String text(String column) {
    return has(column) ? json.get(column).asText() : "";
  }

  @Nullable String textOrNull(String column) {
    return has(column) ? text(column) : null;
  }

  List<String> texts(String column) {
    return json.path(column).valueStream().map(JsonNode::asText).toList();
  }

  boolean isTrue(String column) {
    return json.path(column).asBoolean();
  }

  /** The column must not be NULL. */
  Instant time(String column) {
    return Instant.parse(text(column));
  }
}
