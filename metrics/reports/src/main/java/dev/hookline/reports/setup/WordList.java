package dev.hookline.reports.setup;

import dev.hookline.reports.panel.Cell;
import dev.hookline.reports.query.ResultRow;
import java.util.Comparator;
import java.util.List;

/**
 * The words of one kind, such as the environments.
 *
 * @param id names the list in a link, such as {@code environments}
 * @param words the doubtful words first, and then the most frequent
 * @param omitted says which words are left out; empty if none is
 */
public record WordList(String id, String title, String about, List<Word> words, String omitted) {
  static final int MAX_WORDS = 30;

  /**
   * Sorts and cuts a list.
   *
   * @param rows what the words were made from; their query may have reached its limit
   */
  static WordList of(
      String id, String title, String about, List<Word> words, List<ResultRow> rows) {
    List<Word> listed =
        words.stream()
            .sorted(
                Comparator.comparing((Word word) -> !word.doubtful())
                    .thenComparingLong(word -> -word.count())
                    .thenComparing(Word::name))
            .limit(MAX_WORDS)
            .toList();
    String omitted = "";
    if (words.size() > listed.size()) {
      omitted = "Listed: %d of %s. ".formatted(listed.size(), Cell.count(words.size(), "name"));
    }
    if (rows.size() >= WordSource.MAX_ROWS) {
      omitted += "The rarest names were not read; choose a shorter period to see them.";
    }
    return new WordList(id, title, about, listed, omitted.strip());
  }
}
