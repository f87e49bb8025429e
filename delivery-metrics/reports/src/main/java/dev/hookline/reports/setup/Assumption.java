package dev.hookline.reports.setup;

import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.panels.Cell;
import java.util.List;

/**
 * What Hookline takes one name in an organisation's data to mean, such as the environment prod.
 *
 * @param count how many objects of the period have the name
 * @param countText the count with its noun, such as {@code 12 deployments}
 * @param meaning one or two sentences
 * @param decidedBy catalog, provider, default or nobody
 * @param doubtful whether a metric is probably wrong until the catalog decides
 * @param edits alternatives that change the meaning; empty if the catalog cannot change it
 */
public record Assumption(
    String name,
    long count,
    String countText,
    String meaning,
    String decidedBy,
    boolean doubtful,
    List<CatalogEdit> edits) {

  /** A meaning, and who decided it. */
  record Meaning(String text, DecidedBy decidedBy, boolean isDoubtful) {}

  static Assumption of(
      String name, long count, String noun, Meaning meaning, List<CatalogEdit> edits) {
    return new Assumption(
        name,
        count,
        Cell.count(count, noun),
        meaning.text(),
        meaning.decidedBy().label(),
        meaning.isDoubtful(),
        edits);
  }
}
