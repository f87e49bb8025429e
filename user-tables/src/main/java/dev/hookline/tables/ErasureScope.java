package dev.hookline.tables;

import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.function.Consumer;

/** Some rows in one partition of a user's table, and the values to erase in them. */
public interface ErasureScope {

  /** Returns the id of the partition. */
  String partition();

  /** Returns SQL conditions that split the rows into pages, each of which fits into memory. */
  List<Sql> pages();

  /**
   * Runs a query whose <code>${may_match}</code> may skip the rows without an erased value.
   *
   * @param texts SQL for the values of a row, each as a String
   */
  <T> void search(Sql query, List<String> texts, Class<T> type, Consumer<T> reader);

  /** Returns whether a text, or a number as text, from an event of a source has an erased value. */
  boolean matches(String source, String column, String value);

  /** Puts placeholders into the texts of the rows that meet a condition, and counts these rows. */
  long replaceTexts(Sql rows);
}
