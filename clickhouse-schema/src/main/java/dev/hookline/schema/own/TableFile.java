package dev.hookline.schema.own;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The file of an own table: the line {@code -- every: 5min}, and one SELECT.
 *
 * @param every the time between two refreshes
 * @param select the query as ClickHouse prints it, so without comments and with balanced brackets
 */
record TableFile(Duration every, String select) {

  private static final int MAX_BYTES = 32 * 1024;
  private static final Pattern EVERY = Pattern.compile("(?m)^\\s*--\\s*every:(.*)");

  /**
   * Reads a file, and lets ClickHouse parse its query.
   *
   * @throws HooklineException if the file is invalid
   */
  static TableFile read(Path file, ClickHouseClient client) throws IOException {
    require(
        file.getFileName().toString().matches("[a-z][a-z0-9_]{0,63}\\.sql"),
        "the name must be 1 to 64 of a-z, 0-9 and _, and start with a letter; rename the file");
    require(
        Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES,
        "it must be a file of at most 32 KiB");
    String text = Files.readString(file).replace("\uFEFF", "");
    List<String> every = EVERY.matcher(text).results().map(line -> line.group(1).strip()).toList();
    require(
        every.size() == 1 && every.get(0).matches("[1-9]\\d{0,2} ?(s|min|h|d)"),
        "'every' must be set once, to 1 to 999 of s, min, h or d; write '-- every: 5min' above the SELECT");
    String select =
        client.one(Sql.of("SELECT formatQuery({text:String})").bind("text", text), String.class);
    require(select.matches("(?s)[(\\s]*(SELECT|WITH)\\b.*"), "the statement must be a SELECT");
    // After an erasure, the other table could be refreshed later than this one.
    require(
        !select.contains(client.database() + "_own."),
        "it must not read an own table; read the views of " + client.database());
    return new TableFile(Durations.parse(every.get(0)), select);
  }

  /** Returns the part of CREATE MATERIALIZED VIEW between the name and the comment. */
  String definition() {
    return """
        REFRESH EVERY %d SECOND ENGINE = MergeTree ORDER BY tuple()
        DEFINER = hookline_tables SQL SECURITY DEFINER AS (%s)"""
        .formatted(every.toSeconds(), select);
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw HooklineException.error(problem);
    }
  }
}
