package dev.hookline.provider;

import dev.hookline.contract.ContentHash;
import java.util.Optional;
import java.util.function.Function;

/** Which event a delivery is, as far as its provider says. */
public sealed interface Identification {

  /**
   * Identifies a delivery by a header that retries keep. Without it, type and body are the
   * identity.
   *
   * @param typeField where the body has its type, for the message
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

  /**
   * Takes either case.
   *
   * @param identified what to do with an identified delivery
   * @param unidentified what to do with another
   * @param <T> the result's type
   * @return what the function for the present case returns
   */
  <T> T match(Function<Identified, T> identified, Function<Unidentified, T> unidentified);

  /**
   * The delivery says what it is. Each part keeps the limits of the record's contract.
   *
   * @param eventId what makes two deliveries the same event, within the organisation and source
   * @param hookId the provider's id of the hook, empty where it gives none
   * @param deliveryId the provider's id of the delivery, empty where it gives none
   * @param eventType the provider's event type
   */
  record Identified(String eventId, String hookId, String deliveryId, String eventType)
      implements Identification {
    @Override
    public <T> T match(Function<Identified, T> identified, Function<Unidentified, T> unidentified) {
      return identified.apply(this);
    }
  }

  /**
   * It does not.
   *
   * @param detail the header or field, and what it should be
   */
  record Unidentified(String detail) implements Identification {
    @Override
    public <T> T match(Function<Identified, T> identified, Function<Unidentified, T> unidentified) {
      return unidentified.apply(this);
    }
  }
}
