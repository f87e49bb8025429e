package dev.hookline.reports.setup;

import dev.hookline.panels.Cell;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultRow;
import java.util.Comparator;
import java.util.List;

/**
 * The assumptions about one kind of name, such as the environments.
 *
 * @param id identifies the list in links, such as {@code environments}
 * @param words the assumptions: the doubtful ones first, then by descending count
 * @param omitted a note for the user that the list is truncated; empty if it is complete
 */
public record AssumptionList(
    String id, String title, String about, List<Assumption> words, String omitted) {
  static final int MAX_SIZE = 30;

  /**
   * Creates a list of at most {@link #MAX_SIZE} assumptions, with the doubtful ones first.
   *
   * @param rows the query result behind the assumptions, used to detect that it was truncated
   */
  static AssumptionList of(
      String id, String title, String about, List<Assumption> words, List<ResultRow> rows) {
    List<Assumption> listed =
        words.stream()
            .sorted(
                Comparator.comparing((Assumption assumption) -> !assumption.doubtful())
                    .thenComparingLong(assumption -> -assumption.count())
                    .thenComparing(Assumption::name))
            .limit(MAX_SIZE)
            .toList();
    String omitted = "";
    if (words.size() > listed.size()) {
      omitted = "Listed: %d of %s. ".formatted(listed.size(), Cell.count(words.size(), "name"));
    }
    if (rows.size() >= AssumptionSource.MAX_ROWS) {
      omitted += "The rarest names were not read; choose a shorter period to see them.";
    }
    return new AssumptionList(id, title, about, listed, omitted.strip());
  }

  /**
   * Returns a sentence that says that account names are hidden, and how to see them. Returns an
   * empty string if personal data may be shown.
   */
  static String accountsHint(PeopleVisibility people) {
    String hint = " This page hides people; 'hookline catalog suggest' names the accounts.";
    return people == PeopleVisibility.HIDDEN ? hint : "";
  }
}
