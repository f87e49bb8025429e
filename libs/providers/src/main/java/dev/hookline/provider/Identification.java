package dev.hookline.provider;

import dev.hookline.contract.ContentHash;
import java.util.Optional;
import java.util.function.Function;

/** The result of identifying the event of a delivery. */
public sealed interface Identification {

  /**
   * Identifies an event by a header that is the same in every retry. If the header is absent,
   * hashes the type and body.
   *
   * @param typeField the body's field that holds the event type, for error messages
   * @param type the value of that field
   */
  static Identification byHeaderOrContent(
      Delivery delivery, String header, String typeField, Optional<String> type) {
    if (!Labels.isLabel(type.orElse(null))) {
      return new Unidentified(Labels.errorMessage("the body's field " + typeField, type.isEmpty()));
    }
    Optional<String> id = delivery.headers().first(header);
    if (id.isPresent() && !Labels.isLabel(id.get())) {
      return new Unidentified(Labels.errorMessage("header " + header, false));
    }
    String eventId = id.orElseGet(() -> ContentHash.ofEvent(type.get(), delivery.body()));
    return new Identified(eventId, "", id.orElse(""), type.get());
  }

  /** Calls the function for this case and returns its result. */
  <T> T match(Function<Identified, T> identified, Function<Unidentified, T> unidentified);

  /**
   * An identified event. Each value is a valid {@linkplain Labels label}, or empty where noted.
   *
   * @param eventId the deduplication id, unique within the organisation and source
   * @param hookId the provider's id of the webhook; empty if it sends none
   * @param deliveryId the provider's id of the delivery; empty if it sends none
   */
  record Identified(String eventId, String hookId, String deliveryId, String eventType)
      implements Identification {
    @Override
    public <T> T match(Function<Identified, T> identified, Function<Unidentified, T> unidentified) {
      return identified.apply(this);
    }
  }

  /**
   * A required header or field is missing or invalid.
   *
   * @param detail an error for the sender
   */
  record Unidentified(String detail) implements Identification {
    @Override
    public <T> T match(Function<Identified, T> identified, Function<Unidentified, T> unidentified) {
      return unidentified.apply(this);
    }
  }
}
