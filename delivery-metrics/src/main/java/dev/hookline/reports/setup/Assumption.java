package dev.hookline.reports.setup;

import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.panels.Cell;
import java.util.List;

/**
 * How Hookline interprets one name in an organisation's data, for example that the environment
 * "prod" is production.
 *
 * @param count how many objects in the time range have the name
 * @param countText the count with its noun, such as {@code 12 deployments}
 * @param meaning the interpretation, in one or two sentences
 * @param decidedBy where the interpretation comes from: {@code catalog}, {@code provider}, {@code
 *     default}, or {@code nobody} if the name is unclassified
 * @param doubtful whether a metric is probably wrong until the catalog classifies the name
 * @param edits alternative catalog edits that change or confirm the interpretation; empty if there
 *     are none
 */
public record Assumption(
    String name,
    long count,
    String countText,
    String meaning,
    String decidedBy,
    boolean doubtful,
    List<CatalogEdit> edits) {

  /** The interpretation of a name, and where that interpretation comes from. */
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
