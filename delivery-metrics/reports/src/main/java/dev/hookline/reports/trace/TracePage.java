package dev.hookline.reports.trace;

import java.util.List;

/**
 * What trace.js shows of one object. A text that does not apply is empty.
 *
 * <p>A link is {@code change:KEY}, {@code deployment:KEY}, {@code incident:KEY}, {@code issue:KEY},
 * {@code service:NAME}, {@code team:NAME}, or an HTTP URL. A level is good, warning, bad or empty.
 *
 * @param name such as {@code acme/shop#12}
 * @param answer one sentence about its state
 * @param url its page at the provider
 * @param entity the {@code entity_id} of its events
 * @param corrections the lines that would correct it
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

  /** A state in a word or two. */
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

    /** Links each name as {@code kind:name}. */
    static Property linking(String label, String kind, List<String> names) {
      return new Property(
          label, names.stream().map(name -> new Text(name, kind + ":" + name)).toList());
    }
  }

  /** A line for the catalog's list {@code corrections}, and the claim that the line makes. */
  public record Offer(String claim, String line) {}

  /** Another object in a list. */
  public record Item(String name, String link, String title, Status status, String detail) {}

  /** A list of objects. The note says why it is empty, or what it leaves out. */
  public record Section(String title, List<Item> items, String note) {}
}
