package dev.hookline.cli.tail;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.contract.RefusedDelivery;

/**
 * What became of one delivery. A text that is unknown or does not apply is empty.
 *
 * @param outcome stored, rejected (by the job) or refused (by a gateway)
 * @param signed false if anyone may have sent it
 */
@JsonNaming(SnakeCaseStrategy.class)
public record TailLine(
    String receivedAt,
    String outcome,
    String org,
    String source,
    String type,
    String id,
    String deliveryId,
    String reason,
    boolean signed) {

  public static TailLine of(RefusedDelivery one) {
    return new TailLine(
        one.receivedAt(),
        "refused",
        one.org(),
        one.source(),
        one.type(),
        one.id(),
        "",
        one.reason(),
        one.signed());
  }

  /**
   * Returns one line, in which the sender's texts come last, so that they cannot pose as others.
   */
  public String text() {
    return ControlCharacters.toOneLine(
        "%.19sZ %s%s %s %s %s"
            .formatted(
                receivedAt,
                outcome,
                reason.isEmpty() ? "" : " (" + reason + (signed ? ")" : ", unverified)"),
                org.isEmpty() ? "-" : org + "/" + source,
                type.isEmpty() ? "-" : type,
                id.isEmpty() ? "-" : id));
  }
}
