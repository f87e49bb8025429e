package dev.hookline.provider.custom;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Identification.Unidentified;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.Fields;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** Reads an event's type from one or more body fields or headers. */
record TypeSelector(List<Selector> parts) {

  /**
   * Returns the event type, which is the values of its parts joined with dots. Missing parts are
   * skipped. Returns empty if the first part is missing, or if the result exceeds 255 characters.
   */
  Optional<String> read(RequestHeaders headers, Fields fields) {
    StringJoiner joined = new StringJoiner(".");
    for (Selector part : parts) {
      part.read(headers, () -> fields).filter(text -> !text.isBlank()).ifPresent(joined::add);
      if (joined.length() == 0) {
        break;
      }
    }
    return Optional.of(joined.toString())
        .filter(text -> !text.isEmpty() && text.length() <= WebhookRecord.MAX_LABEL_LENGTH);
  }

  /**
   * Returns an error message for the sender if an event type is configured but cannot be read from
   * the request.
   */
  Optional<Unidentified> validate(RequestHeaders headers, Fields fields) {
    if (parts.isEmpty() || read(headers, fields).isPresent()) {
      return Optional.empty();
    }
    Selector first = parts.get(0);
    boolean missing = first.read(headers, () -> fields).isEmpty();
    return Optional.of(
        new Unidentified(
            missing ? Unidentified.Cause.MISSING : Unidentified.Cause.INVALID,
            "%s%s must be a text of 1 to %d characters"
                .formatted(
                    first, missing ? " is missing; it" : "", WebhookRecord.MAX_LABEL_LENGTH)));
  }

  /**
   * Returns the selector of the first header that contributes to the event type, or empty if no
   * header does.
   */
  Optional<Selector> header() {
    return parts.stream().filter(Selector::isHeader).findFirst();
  }
}
