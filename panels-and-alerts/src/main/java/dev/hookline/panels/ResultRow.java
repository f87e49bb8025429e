package dev.hookline.panels;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row of a query result. A column that the row does not have reads as NULL. */
public record ResultRow(@JsonValue JsonNode json) {
  public static final ResultRow MISSING = new ResultRow(MissingNode.getInstance());

  /**
   * Runs a SELECT and returns its rows, with times in ISO 8601. The SELECT must not have a SETTINGS
   * clause.
   */
  public static List<ResultRow> query(ClickHouseClient clickhouse, Sql select) {
    Sql withIsoTimes =
        new Sql(select.text() + " SETTINGS date_time_output_format = 'iso'", select.parameters());
    return clickhouse.query(withIsoTimes).path("data").valueStream().map(ResultRow::new).toList();
  }

  /**
   * Returns how many rows a query found before its LIMIT, which it must report in a {@code total}
   * column.
   */
  public static long total(List<ResultRow> rows) {
    return rows.isEmpty() ? 0 : rows.get(0).json.path("total").asLong();
  }

  /**
   * Returns a row with the columns of this row and of another row. Neither may be {@link #MISSING}.
   */
  public ResultRow join(ResultRow other) {
    return new ResultRow(json.<ObjectNode>deepCopy().setAll((ObjectNode) other.json));
  }

  public boolean exists() {
    return !json.isMissingNode();
  }

  /** Returns whether the column is not NULL. */
  public boolean has(String column) {
    return json.hasNonNull(column);
  }

  /** Returns the column as a string, which is empty for NULL. */
  public String text(String column) {
    return has(column) ? json.get(column).asText() : "";
  }

  public @Nullable String textOrNull(String column) {
    return has(column) ? text(column) : null;
  }

  public List<String> texts(String column) {
    return json.path(column).valueStream().map(JsonNode::asText).toList();
  }

  public boolean isTrue(String column) {
    return json.path(column).asBoolean();
  }

  /** Returns the column as a number, which is 0 for NULL. */
  public long number(String column) {
    return json.path(column).asLong();
  }

  public @Nullable Instant timeOrNull(String column) {
    return has(column) ? time(column) : null;
  }

  /**
   * Returns the time in the first of the given columns that is not NULL. At least one of them must
   * have a value.
   */
  public Instant time(String... columns) {
    return Instant.parse(text(Stream.of(columns).filter(this::has).findFirst().orElseThrow()));
  }
}
