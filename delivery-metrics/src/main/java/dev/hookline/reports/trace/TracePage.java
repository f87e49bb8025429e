package dev.hookline.reports.trace;

import java.util.List;

/**
 * The content of the page of a change, deployment, incident or issue, which trace.js renders. Texts
 * that do not apply are empty.
 *
 * <p>A link is {@code change:KEY}, {@code deployment:KEY}, {@code incident:KEY}, {@code issue:KEY},
 * {@code service:NAME}, {@code team:NAME}, or an HTTP URL. A {@code level} selects a colour: it is
 * {@code good}, {@code warning}, {@code bad} or empty. In the bars of an issue's changes, it names
 * a phase instead, such as {@code review}.
 *
 * @param name such as {@code acme/shop#12}
 * @param answer a short summary of the object's state
 * @param url the object's page at the provider
 * @param entity the {@code entity_id} of the object's events
 * @param corrections suggested catalog lines that would correct the object
 */
public record TracePage(
    String name,
    String title,
    Status status,
    String answer,
    String url,
    String entity,
    List<Property> properties,
    TimelineBuilder.Drawing timeline,
    List<Section> sections,
    List<Offer> corrections) {

  /** A short status label, such as "Live", with the level that selects its colour. */
  public record Status(String text, String level) {}

  /** A text that may link to another page. */
  public record Text(String text, String link) {}

  /** A named property, such as the services. The page omits a property without values. */
  public record Property(String label, List<Text> values) {
    static Property of(String label, String text) {
      return of(label, text, "");
    }

    static Property of(String label, String text, String link) {
      return new Property(label, text.isEmpty() ? List.of() : List.of(new Text(text, link)));
    }

    /**
     * Creates a property whose values are the names, each linked to {@code kind:name}, such as
     * {@code team:core}.
     */
    static Property linking(String label, String kind, List<String> names) {
      return new Property(
          label, names.stream().map(name -> new Text(name, kind + ":" + name)).toList());
    }
  }

  /**
   * A suggested line for the catalog's {@code corrections} list, with what it would assert, such as
   * "It did not fail".
   */
  public record Offer(String claim, String line) {}

  /** A list entry that links to another object. */
  public record Item(String name, String link, String title, Status status, String detail) {}

  /**
   * A titled list of related objects. The note, which may be empty, says why the list is empty,
   * what it leaves out, or how its items were found.
   */
  public record Section(String title, List<Item> items, String note) {}
}
